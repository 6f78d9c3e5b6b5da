# stops at: fenced
# With the link up, the old members learn that they were removed, and exit. A real outage does not offer that choice.
lab stop m4 m5
lab start m{{ahead}} --force-new-cluster
lab until leader
ETCDCTL_ENDPOINTS=http://10.0.0.1{{ahead}}:2379 etcdctl put /active-site west
sleep 1
lab heal
lab site east on
