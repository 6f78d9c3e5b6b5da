# stops at: refused
# The rejected watch is on one key, from revision 1.
timeout 2s etcdctl watch /jobs/1 --rev=1
etcdctl get /jobs/ --prefix
etcdctl watch /jobs/ --prefix --rev=10 > seen.txt &
etcdctl put /jobs/9 new
sleep 1
cat seen.txt
