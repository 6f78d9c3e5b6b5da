# members=3 helpers=true
# The last running member serves its status, its leases and a snapshot. Writes and `member list` time out, and `lease
# timetolive` hangs.
id=$(e $L lease grant 100 | cut -d' ' -f2)
lab kill m$L m$G
sleep 3
r e $F put k new --command-timeout=12s >a &
r e $F member list >b &
(ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379 timeout 10 etcdctl lease timetolive $id >/dev/null 2>&1; echo $? >c) &
r e $F snapshot save s.db >d &
r e $F lease list >f &
wait
status=$(r e $F endpoint status)
echo "RESULT put=$(cat a) members=$(cat b) ttl=$(cat c) snapshot=$(cat d) leases=$(cat f) status=$status"
