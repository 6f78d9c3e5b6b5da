# stops at: leader-down
lab pause follower
lab wait 3s
etcdctl put name Jane
