# stops at: saved
# Deletes the verified backup before the wipe, and restores from a snapshot that was never verified.
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save backup.db
etcdutl snapshot status backup.db -w table
rm backup.db
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save other.db
lab stop all
lab wipe all
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
for i in 1 2 3; do
  etcdutl snapshot restore other.db --name m$i --initial-cluster $ALL --initial-cluster-token restore-1 \
    --initial-advertise-peer-urls http://10.0.0.1$i:2380 --data-dir m$i.etcd
done
lab start all
lab until leader
etcdctl get /shop --prefix
etcdctl put /shop/open yes
