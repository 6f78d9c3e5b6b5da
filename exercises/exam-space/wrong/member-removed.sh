# stops at: defragmented
# Removes a member instead of reclaiming its space.
etcdctl alarm list
REV=$(etcdctl get a -w json | jq .header.revision)
etcdctl compaction $REV --physical --command-timeout=10m
etcdctl member remove $(etcdctl member list | grep ", $(lab status | awk '$3 == "follower" {print $1}' | tail -n 1)," | cut -d, -f1)
sleep 3; etcdctl defrag --cluster --command-timeout=10m
etcdctl alarm disarm
etcdctl put {{key}} {{value}}
sleep 6
