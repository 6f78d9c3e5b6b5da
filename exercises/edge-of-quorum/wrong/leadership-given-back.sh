# stops at: edge
# The leader must not change, even temporarily.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
lab stop leader
lab wait 4s
lab start $OLD
lab wait 3s
etcdctl move-leader $(etcdctl member list | awk -F', ' -v m=$OLD '$3 == m {print $1}')
lab wait 2s
set -- $(lab status | awk '$3 == "follower" {print $1}')
lab kill $1 $2; etcdctl put edge yes; lab start $1 $2
lab wait 3s
lab kill $3 $4; etcdctl put exchanged yes; lab start $3 $4
lab wait 5s
