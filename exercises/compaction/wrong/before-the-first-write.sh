# stops at: read-old
# The key did not exist at revision 1, so the read returns nothing.
etcdctl get config --rev=1
etcdctl compaction 11
etcdctl get config --rev=1
etcdctl get config
