# members=3 helpers=true
# A leader that can send packets but receives none is replaced, and misses later writes.
lab cut m$F m$L --one-way
lab cut m$G m$L --one-way
sleep 7
echo "RESULT leads=$(leads $L) put=$(r e $F put k new) value=$(val $L)"
