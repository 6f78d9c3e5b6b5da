# The first worker lease expires; the second lasts "at least 30 seconds".
g() { etcdctl lease grant $1 | cut -d' ' -f2; }
etcdctl put session 1 --lease=$(g 10); sleep 14; etcdctl get session
etcdctl put worker 1 --lease=$(g 10); sleep 20
I=$(g 10); etcdctl put worker 1 --lease=$I
for i in 1 2 3 4 5 6; do sleep 7; etcdctl lease keep-alive --once $I; etcdctl put worker $i --ignore-lease; done; etcdctl get worker
