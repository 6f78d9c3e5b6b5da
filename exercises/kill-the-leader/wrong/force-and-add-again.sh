# stops at: new-leader
# A second voter within the ten seconds does not turn a forced start into an election.
set -- $(lab status | awk '$3 == "follower" {print substr($1, 2)}')
lab kill leader
lab kill m$1 m$2
lab wipe m$2
lab start m$1 --force-new-cluster
sleep 3
cluster=$(etcdctl member add m$2 --peer-urls=http://10.0.0.1$2:2380 | grep CLUSTER= | cut -d'"' -f2)
lab start m$2 --initial-cluster-state=existing --initial-cluster=$cluster
sleep 3
etcdctl put name Jane
