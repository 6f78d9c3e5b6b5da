# stops at: moved
# A follower is down during the transfer.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
HEIR=$(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2}' | head -n 1)
F=$(lab status | awk '$3 == "follower" {print $1}' | tail -n 1); lab stop $F
ETCDCTL_ENDPOINTS=$OLD:2379 etcdctl move-leader $HEIR
lab start $F; sleep 2
lab wait 1s
lab stop $OLD
lab start $OLD
lab wait 3s
etcdctl put served yes
