# stops at: rolled-out
lab disk leader slow 2500ms
etcdctl put stall 1
lab disk all ok
