# stops at: restored
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save backup.db
etcdutl snapshot status backup.db
lab stop all
lab wipe all
etcdutl snapshot restore backup.db
