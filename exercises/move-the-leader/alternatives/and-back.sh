# Returns leadership to the restarted member.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
HEIR=$(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2}' | head -n 1)
etcdctl move-leader $HEIR
lab wait 1s
lab stop $OLD
lab start $OLD
lab wait 3s
etcdctl move-leader $(etcdctl member list | grep ", $OLD," | cut -d, -f1)
lab wait 1s
etcdctl put served yes
