# stops at: new-leader
# The first leader of a new cluster has not taken over from anyone.
others=$(lab status | awk '$3 == "follower" {print $1}')
lab kill leader
sleep 0.2
lab kill $others
lab wipe all
lab start $others
sleep 4
etcdctl put name Jane
