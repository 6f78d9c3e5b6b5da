etcdctl put name Jane
lab kill follower
