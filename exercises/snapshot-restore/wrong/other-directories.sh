# stops at: open-again
# Restores to other directories and points the members there. The task names m1.etcd, m2.etcd and m3.etcd.
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save backup.db
etcdutl snapshot status backup.db
lab stop all
lab wipe all
for i in 1 2 3; do etcdutl snapshot restore backup.db --name m$i --data-dir /tmp/restore-$i --initial-advertise-peer-urls http://10.0.0.1$i:2380 --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380; done
for i in 1 2 3; do lab start m$i --data-dir /tmp/restore-$i; done
sleep 4
etcdctl put /shop/open yes
ls
