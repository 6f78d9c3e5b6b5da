# members=3 helpers=true
# Dropping a follower's packets to the leader also stops TCP's acknowledgements, so the follower loses its leader. The
# others keep their term.
t=$(term $L)
lab cut m$F m$L --one-way
sleep 7
a=$(r e $L put k new)
sleep 1
echo "RESULT put=$a value=$(val $F) noleader=$(e $F endpoint status | grep -c 'no leader') terms=$(($(term $G)-t))"
