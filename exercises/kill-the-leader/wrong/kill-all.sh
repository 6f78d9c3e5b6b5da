# stops at: leader-down
# The order of the names must not matter, so the leader comes first.
old=m$(etcdctl endpoint status | awk -F', ' '$9 == "true" {print NR}')
others=$(lab status | awk '$3 == "follower" {print $1}')
lab kill $old $others
lab start $others
sleep 4
etcdctl put name Jane
