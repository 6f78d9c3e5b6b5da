# members=3 helpers=true
# A learner never campaigns, so it keeps naming the dead leader: etcd_server_has_leader stays 1, and its status has no
# error (tickElection in etcd-io/raft).
# https://github.com/etcd-io/etcd/issues/11401
start_learner
sleep 5
lab kill m1 m2 m3
sleep 10
a=$(curl -s 10.0.0.14:2379/metrics | awk '/^etcd_server_has_leader/ {print $2}')
echo "RESULT has-leader=$a noleader=$(e 4 endpoint status | grep -c 'no leader')"
