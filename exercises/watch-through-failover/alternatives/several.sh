# Several keys, and a frozen leader, which a watch leaves only after 16 seconds.
etcdctl watch /jobs/ --prefix --rev=1 > seen.txt &
sleep 1
for i in 1 2 3; do etcdctl put /jobs/$i $i; done
lab pause leader
lab wait 6s
lab until leader
etcdctl put /jobs/after 4
sleep 12
timeout 3s etcdctl watch /jobs/ --prefix --rev=2
kill %1
