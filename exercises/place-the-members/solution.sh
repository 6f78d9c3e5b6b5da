lab site
etcdctl move-leader $(etcdctl member list | grep 10.0.0.11 | cut -d, -f1)
export ETCDCTL_ENDPOINTS=http://10.0.0.11:2379
for n in 4 6; do
  etcdctl member add m$n --learner --peer-urls=http://10.0.0.1$n:2380 | grep ETCD_ > m$n.env
  . ./m$n.env
  lab start m$n --initial-cluster=$ETCD_INITIAL_CLUSTER --initial-cluster-state=existing
  until etcdctl member promote $(etcdctl member list | grep 10.0.0.1$n | cut -d, -f1); do sleep 1; done
done
for n in 2 3; do
  until etcdctl member remove $(etcdctl member list | grep 10.0.0.1$n | cut -d, -f1); do sleep 1; done
done
