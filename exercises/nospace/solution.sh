REV=$(etcdctl get a -w json | jq .header.revision)
etcdctl compaction $REV --physical --command-timeout=10m
etcdctl defrag --command-timeout=10m
etcdctl alarm disarm
etcdctl put room yes
