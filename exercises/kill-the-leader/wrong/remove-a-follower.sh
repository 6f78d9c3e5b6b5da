# stops at: leader-down
# A cluster of two loses its quorum with its leader, so no election can follow.
etcdctl member remove $(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2; exit}')
sleep 3
lab kill leader
