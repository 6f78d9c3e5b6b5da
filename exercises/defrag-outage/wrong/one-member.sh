# stops at: defragmented
sh defrag-all.sh &
etcdctl get config
wait
etcdctl compaction $(etcdctl get config -w json | jq .header.revision)
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl defrag --command-timeout 1m
