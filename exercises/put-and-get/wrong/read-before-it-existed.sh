# stops at: read
# The key does not exist at revision 2, so the read returns nothing.
etcdctl put city {{city}}
etcdctl get city --rev=2
etcdctl put city {{capital}}
etcdctl del temporary
