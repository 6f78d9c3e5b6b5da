# members=3 helpers=true
# Killing a follower fails only the requests sent to it, and the term stays.
t=$(term $L)
lab kill m$F
put=$(r etcdctl put k new)
get=$(r e $G get k)
dead=$(r e $F get k --command-timeout=2s)
echo "RESULT put=$put get=$get dead=$dead terms=$(($(term $L)-t))"
