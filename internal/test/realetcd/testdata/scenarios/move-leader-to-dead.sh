# members=3 helpers=true
# A transfer to a dead member times out. The leader drops writes at first, and stays the leader.
f=$(mid $F)
lab kill m$F
r e $L move-leader $f >a &
sleep 0.4
b=$(r e $L put k new)
wait
echo "RESULT move=$(cat a) put=$b leads=$(leads $L)"
