# members=3 helpers=true
# A member that is isolated cancels etcdctl's watch with "no leader".
(ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379 timeout 12 etcdctl watch k >w 2>&1; echo $? >x) &
sleep 1
lab partition m$F
e $L put k new
wait
echo "RESULT exit=$(cat x) events=$(grep -c PUT w) noleader=$(grep -v '^{' w | grep -c 'no leader')"
