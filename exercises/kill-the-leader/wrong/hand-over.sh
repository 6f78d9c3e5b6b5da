# stops at: new-leader
# The leader is back before anyone misses it, transfers its leadership, and is killed as a follower.
old=m$(etcdctl endpoint status | awk -F', ' '$9 == "true" {print NR}')
other=$(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2; exit}')
lab pause leader
sleep 0.1
lab resume all
etcdctl move-leader $other
lab kill $old
sleep 3
etcdctl put name Jane
