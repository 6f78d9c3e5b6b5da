# members=3 helpers=true
# Without a fault, every request succeeds and the term stays.
t=$(term $L)
n=0
for i in 1 2 3 4 5 6 7 8 9 10; do
  e $F put k $i --command-timeout=1s >/dev/null && e $G get k --command-timeout=1s >/dev/null && n=$((n+1))
  sleep 0.5
done
echo "RESULT ok=$n terms=$(($(term $L)-t))"
