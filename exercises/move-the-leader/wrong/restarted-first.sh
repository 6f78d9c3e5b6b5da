# stops at: serviced
# The only restart comes before the transfer.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
lab stop $OLD; lab start $OLD; sleep 3
etcdctl move-leader $(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2}' | tail -n 1)
sleep 1; etcdctl put served yes
