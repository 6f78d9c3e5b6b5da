# stops at: alone
# This write would also fail if m1 were running.
ETCDCTL_ENDPOINTS=http://10.0.0.11:2397 etcdctl put /try 1
