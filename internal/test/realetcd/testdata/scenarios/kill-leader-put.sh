# members=3 helpers=true
# A write right after the leader is killed times out and is lost. The next one succeeds.
lab kill m$L
a=$(r etcdctl put k new)
sleep 1
echo "RESULT put=$a value=$(val $F) next=$(r e $F put j 1)"
