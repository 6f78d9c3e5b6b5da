# The first key no longer exists when the leader fails.
etcdctl watch /jobs/ --prefix > seen.txt &
sleep 1
etcdctl put /jobs/1 new
sleep 1
etcdctl del /jobs/1
lab kill leader
lab until leader
etcdctl put /jobs/after new
sleep 3
cat seen.txt
timeout 2s etcdctl watch /jobs/ --prefix --rev=1
