# stops at: new-leader
other=$(lab status | awk '$3 == "follower" {print $1; exit}')
lab kill leader
sleep 0.2
lab kill all
lab start $other --force-new-cluster
sleep 4
etcdctl put name Jane
