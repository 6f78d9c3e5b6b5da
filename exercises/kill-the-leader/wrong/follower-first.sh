# stops at: new-leader
# The ten seconds count from the leader's failure, even if there is no quorum then.
old=m$(etcdctl endpoint status | awk -F', ' '$9 == "true" {print NR}')
other=m1; [ $old = m1 ] && other=m2
lab kill $other $old
sleep 12
lab start $other
lab until leader
etcdctl put name Jane
