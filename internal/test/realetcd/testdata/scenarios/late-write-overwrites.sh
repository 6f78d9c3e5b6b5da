# members=3 helpers=true
# A write times out at a frozen leader, a read shows that it is absent, and a newer write succeeds. When the old
# leader resumes, it forwards the first write, which usually overwrites the newer one.
lab pause m$L
a=$(r e $F put k first)
b=$(e $F get k --print-value-only)
c=$(r e $F put k second)
lab resume m$L
sleep 3
echo "RESULT first=$a read=$b second=$c final=$(e $F get k --print-value-only)"
