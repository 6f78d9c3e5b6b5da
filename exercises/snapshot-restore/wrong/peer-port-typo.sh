# stops at: open-again
# The peer URL of m3 has the port 2390 in every restore, but m3 listens on 2380.
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save backup.db
etcdutl snapshot status backup.db
lab stop all
lab wipe all
C=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2390
for i in 1 2; do etcdutl snapshot restore backup.db --name m$i --data-dir m$i.etcd --initial-cluster $C --initial-advertise-peer-urls http://10.0.0.1$i:2380; done
etcdutl snapshot restore backup.db --name m3 --data-dir m3.etcd --initial-cluster $C --initial-advertise-peer-urls http://10.0.0.13:2390
lab start all
sleep 8
etcdctl put /shop/open yes
