# stops at: compacted
# Defragmentation keeps old revisions.
etcdctl defrag --cluster --command-timeout=10m
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save clean.db
