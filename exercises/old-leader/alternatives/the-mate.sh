# Asking the follower on the old side comes to the same.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
MATE=$(lab status | awk '$3 == "follower" {print $1}' | tail -n 1)
NEAR=$(lab status | awk '$3 == "follower" {print $1}' | head -n 1)
lab partition $OLD,$MATE
lab wait 6s
lab until leader
export ETCDCTL_ENDPOINTS=http://10.0.0.1${MATE#m}:2379
etcdctl get name
etcdctl put old yes
export ETCDCTL_ENDPOINTS=http://10.0.0.1${NEAR#m}:2379
etcdctl put new yes
lab heal
lab wait 10s
