# members=3 helpers=true
# A five-second lease that is renewed through a follower survives the leader's death.
id=$(e $L lease grant 5 | cut -d' ' -f2)
e $L put k held --lease=$id
(ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379 timeout 13 etcdctl lease keep-alive $id >w 2>&1; echo $? >x) &
sleep 1
lab kill m$L
wait
echo "RESULT exit=$(cat x) value=$(val $F)"
