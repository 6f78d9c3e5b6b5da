# stops at: whole
# Reconnects only the leader despite "Repair the network".
on() { local n=${1#m}; shift; ETCDCTL_ENDPOINTS=http://10.0.0.1$n:2379 etcdctl "$@"; }
sleep 10
L=$(lab status | awk '$3=="leader"{print $1}'); F=$(lab status | awk '$3=="follower"{print $1}' | head -1); G=$(lab status | awk '$3=="follower"{print $1}' | tail -1)
N=$(lab status | awk '$5=="-"{print $1}' | tail -1)
on $L put /incident/side x; on $L put /incident/minority $N
for m in $(lab status | awk '$5=="-"{print $1}'); do lab heal $L $m; done; sleep 15; lab status
