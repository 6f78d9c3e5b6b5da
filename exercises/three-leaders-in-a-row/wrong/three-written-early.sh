# stops at: three
# Writes `three` out of turn, and then brings a member back.
etcdctl put three 0
lab kill leader
lab until leader
etcdctl put one 1
lab kill leader
lab until leader
etcdctl put two 2
L=$(lab status | awk '$3 == "leader" {print $1}')
lab kill $L
lab until leader
lab start $L
lab wait 3s
etcdctl put three 3
