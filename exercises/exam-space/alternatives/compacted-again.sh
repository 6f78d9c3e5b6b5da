# A later compaction does not undo the defragmentation.
compact() { etcdctl compaction --physical $(etcdctl get load/1 -w json | jq .header.revision); }
compact
etcdctl defrag
etcdctl alarm disarm
sleep 3
compact
etcdctl put {{key}} {{value}}
