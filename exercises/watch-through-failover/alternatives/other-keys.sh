# Other keys were written before; the second watch is on a range that is wider than needed.
for i in 1 2 3 4; do etcdctl put /notes/$i x; done
etcdctl watch --prefix /jobs/ > seen.txt &
sleep 1
etcdctl put /jobs/1 new
sleep 1
lab kill leader
lab wait 5s
lab until leader
etcdctl put /jobs/after new
lab wait 3s
# When the election took too long for the watch, there is another one, and another failover.
grep -q after seen.txt || { lab start all; etcdctl watch --prefix /jobs/ >> seen.txt & sleep 3; lab kill leader; lab until leader; etcdctl put /jobs/after again; lab wait 3s; }
timeout 3s etcdctl watch --prefix /job --rev=1
