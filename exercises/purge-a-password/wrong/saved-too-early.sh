# stops at: saved
# The snapshot has the free pages.
etcdctl compaction --physical $(etcdctl get /secrets/db -w json | jq .header.revision)
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save clean.db
etcdctl defrag --cluster --command-timeout=10m
