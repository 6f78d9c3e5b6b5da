# stops at: survived
etcdctl put name Jane
