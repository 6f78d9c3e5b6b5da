# stops at: changed
# The new key reaches version 2, but never had the first value.
etcdctl put city {{city}}
etcdctl get city
etcdctl del city
etcdctl put city typo
etcdctl put city {{capital}}
etcdctl del temporary
