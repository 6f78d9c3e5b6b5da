# members=3 helpers=true
# A write that a learner refuses goes to the next endpoint.
sleep 5
start_learner
sleep 2
export ETCDCTL_ENDPOINTS=http://10.0.0.14:2379,http://10.0.0.1$G:2379
echo "RESULT written=$(for i in $(seq 12); do r etcdctl put k $i; done | grep -c ok)" \
  "locked=$(for i in $(seq 12); do r etcdctl lock job true; done | grep -c ok)"
