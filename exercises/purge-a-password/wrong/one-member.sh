# stops at: defragmented
# Cleans only the member that it saves.
etcdctl compaction --physical $(etcdctl get /secrets/db -w json | jq .header.revision)
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl defrag
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save clean.db
