# stops at: well
# A removed member exits, so it has not kept running.
etcdctl move-leader $(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2}' | head -n 1)
lab wait 1s
lab load --writes 200
lab wait 6s
M=$(lab status | awk '$3 == "follower" {print $1}' | tail -n 1)
export ETCDCTL_ENDPOINTS=$(lab status | awk '$3 == "leader" {print $1}'):2379
etcdctl member remove $(etcdctl member list | grep ", $M," | cut -d, -f1)
lab wait 6s
lab wipe $M
etcdctl member add $M --peer-urls=http://10.0.0.1${M#m}:2380 | grep ETCD_ > new.env
. ./new.env
lab start $M --initial-cluster=$ETCD_INITIAL_CLUSTER --initial-cluster-state=existing
lab wait 5s
lab disk all ok
lab wait 3s
