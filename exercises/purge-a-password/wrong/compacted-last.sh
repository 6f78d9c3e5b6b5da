# stops at: defragmented
# Defragments too early, so the password ends up in a free page.
etcdctl defrag --cluster --command-timeout=10m
etcdctl compaction --physical $(etcdctl get /secrets/db -w json | jq .header.revision)
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save clean.db
