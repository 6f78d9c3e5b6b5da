# stops at: found
# Deleting the key does not make the next guess the first one.
SICK=$(etcdctl endpoint health 2>&1 | grep 'is unhealthy' | grep -o '10.0.0.1[1-3]' | tail -c 2)
LEADER=$(lab status | awk '$3 == "leader" {print $1}')
export ETCDCTL_ENDPOINTS=http://10.0.0.1${LEADER#m}:2379
for guess in m4 $LEADER m$SICK; do etcdctl del /closed; etcdctl put /closed $guess; done
lab firewall m$SICK 2380 accept
lab wait 10s
