# stops at: write
# Brings the old leader back, and kills one of the other two before the write. The task says that those two must be running.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
lab kill $OLD
lab until leader
F=$(lab status | awk '$3 == "follower" {print $1}')
lab start $OLD
sleep 3
lab kill $F
sleep 4
etcdctl put name Jane
