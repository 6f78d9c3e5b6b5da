# stops at: defragmented
sh defrag-all.sh &
etcdctl get config
wait
etcdctl compaction $(etcdctl get config -w json | jq .header.revision)
sh defrag-all.sh
