# stops at: promoted
# The member works through the connections that it dials, but no peer can dial it.
etcdctl member add m4 --learner --peer-urls=http://10.0.0.14:2379 | grep ETCD_ > m4.env
. ./m4.env
lab start m4 --initial-cluster=$ETCD_INITIAL_CLUSTER --initial-cluster-state=existing
sleep 5
etcdctl member promote $(etcdctl member list | grep 10.0.0.14 | cut -d, -f1)
