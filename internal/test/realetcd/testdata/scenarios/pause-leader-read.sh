# members=3 helpers=true
# A read at a follower of a frozen leader succeeds after the election. When that leader resumes, it does not return a
# stale value.
lab pause m$L
a=$(r e $F get k)
sleep 1
e $F put k new
lab resume m$L
echo "RESULT follower=$a resumed=$(e $L get k --print-value-only 2>/dev/null)"
