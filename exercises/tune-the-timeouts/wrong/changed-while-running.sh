# stops at: rolled-out
lab timeouts 3600ms
lab disk leader slow 2500ms
etcdctl put stall 1
lab disk all ok
