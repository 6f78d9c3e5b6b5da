# stops at: fenced
# The old members exit once they reach west, but they serve the invoicing job before that.
lab stop m4 m5
lab start m{{ahead}} --force-new-cluster
lab until leader
ETCDCTL_ENDPOINTS=http://10.0.0.1{{ahead}}:2379 etcdctl put /active-site west
lab site east on
