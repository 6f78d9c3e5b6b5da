# stops at: compacted
sh defrag-all.sh &
etcdctl get config
wait
etcdctl defrag --cluster --command-timeout 1m
