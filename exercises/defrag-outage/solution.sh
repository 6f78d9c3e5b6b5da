sh defrag-all.sh &
etcdctl get config
wait
etcdctl compaction $(etcdctl get config -w json | jq .header.revision)
etcdctl defrag --cluster --command-timeout 1m
