# Follows "Transfer leadership" twice and writes before and after the restart.
on() { local n=${1#m}; shift; ETCDCTL_ENDPOINTS=http://10.0.0.1$n:2379 etcdctl "$@"; }
mid() { etcdctl member list | grep "10.0.0.1${1#m}:2380" | cut -d, -f1; }
L=$(lab status | awk '$3=="leader"{print $1}'); F=$(lab status | awk '$3=="follower"{print $1}' | head -1); G=$(lab status | awk '$3=="follower"{print $1}' | tail -1)
etcdctl put served no; etcdctl move-leader $(mid $F); sleep 2; etcdctl move-leader $(mid $G); sleep 2; lab stop $L; lab start $L; on $G put served yes; sleep 5
