# stops at: read
# Counts keys but never reads the value: "read `name` from the remaining member".
etcdctl put alone 1
etcdctl get name
etcdctl get '' --prefix --consistency=s --count-only -w fields
lab start all; sleep 10; etcdctl put alone 2
