# stops at: compacted
# The compaction stops short of the latest revision.
etcdctl get config --rev=3 -w json
etcdctl get config --rev=6
REV=$(etcdctl get config -w fields | awk '/^"Revision"/ {print $3}')
etcdctl compaction $((REV - 2))
etcdctl get config --rev=3
etcdctl get config --print-value-only
