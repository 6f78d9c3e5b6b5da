# members=3 helpers=true
# A removed leader names no successor, so the next write times out.
a=$(r e $F member remove $(mid $L))
echo "RESULT remove=$a put=$(r e $F put k new)"
