# stops at: copied
# Begins to replace m3 before saving the snapshot.
lab wipe m3
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save survivor.db
