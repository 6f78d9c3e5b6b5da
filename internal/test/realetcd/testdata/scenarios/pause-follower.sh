# members=3 helpers=true
# A frozen follower disturbs neither clients nor the term, and catches up when it resumes.
t=$(term $L)
lab pause m$F
a=$(r etcdctl put k new)
sleep 4
lab resume m$F
sleep 2
echo "RESULT put=$a value=$(val $F) terms=$(($(term $L)-t))"
