# stops at: quick
# The leader is restarted before leadership is transferred.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
lab stop $OLD
lab start $OLD
lab wait 5s
THIRD=$(lab status | awk '$3 == "follower" {print $1}' | grep -v $OLD)
etcdctl move-leader $(etcdctl member list | awk -F', ' -v m=$THIRD '$3 == m {print $1}')
lab wait 1s
for i in $(seq 100); do printf '\nput quick %s\n\n\n' $i | etcdctl txn > /dev/null; done
lab disk all ok
lab wait 2s
