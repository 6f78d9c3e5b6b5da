# Verifies the snapshot under another name, renames it after the wipe, and deletes it once it is restored.
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save first.db
etcdutl snapshot status first.db
lab stop all
lab wipe all
mv first.db backup.db
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
for i in 1 2 3; do
  etcdutl snapshot restore backup.db --name m$i --initial-cluster $ALL --initial-cluster-token restore-1 \
    --initial-advertise-peer-urls http://10.0.0.1$i:2380 --data-dir m$i.etcd
done
lab start all
lab until leader
rm backup.db
etcdctl put /shop/open yes
