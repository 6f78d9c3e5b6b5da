# stops at: behind
lab disk follower slow 400ms
etcdctl put a 1
lab wait 2s
