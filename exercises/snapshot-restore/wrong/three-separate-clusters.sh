# stops at: restored
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save backup.db
etcdutl snapshot status backup.db
lab stop all
lab wipe all
for i in 1 2 3; do etcdutl snapshot restore backup.db --data-dir m$i.etcd; done
