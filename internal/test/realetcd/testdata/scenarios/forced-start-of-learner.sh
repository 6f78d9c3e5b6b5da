# members=3 helpers=true
# --force-new-cluster on a learner panics with "removed all voters". It does not make the learner a leader.
# https://github.com/etcd-io/etcd/pull/13213
start_learner
sleep 5
lab kill m1 m2 m3
lab stop m4
lab start m4 --force-new-cluster
sleep 8
echo "RESULT panic=$(lab status | grep -c 'removed all voters') state=$(lab members | awk '$1 == "m4" {print $6}')"
