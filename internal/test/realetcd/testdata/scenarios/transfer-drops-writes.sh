# members=3 helpers=true
# For one election timeout after a leadership transfer starts, the leader refuses writes with "raft proposal dropped",
# even if the target has been dead for a while.
# https://github.com/etcd-io/etcd/issues/8975
f=$(mid $F)
lab kill m$F
sleep 2
e $L move-leader $f &
sleep 0.4
a=$(r e $L put k new)
wait
echo "RESULT put=$a"
