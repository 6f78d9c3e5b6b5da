# members=3 helpers=true
# A write times out at a leader without followers. It commits when one follower returns.
lab kill m$F m$G
a=$(r e $L put k new)
b=$(val $L)
lab start m$F
lab until leader
sleep 1
echo "RESULT put=$a before=$b after=$(val $F) leads=$(leads $L)"
