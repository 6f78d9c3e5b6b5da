# stops at: together
# A removed member exits, so it has not kept running.
lab partition m1,m2,m3,m4 m5,m6,m7
lab until leader
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl put majority yes
ETCDCTL_ENDPOINTS=http://10.0.0.17:2379 etcdctl put minority yes
lab partition m7
lab wait 6s
export ETCDCTL_ENDPOINTS=http://10.0.0.11:2379
etcdctl member remove $(etcdctl member list | grep ', m7,' | cut -d, -f1)
lab stop m7
lab wipe m7
lab heal
lab wait 6s
etcdctl member add m7 --peer-urls=http://10.0.0.17:2380 | grep ETCD_ > new.env
. ./new.env
lab start m7 --initial-cluster=$ETCD_INITIAL_CLUSTER --initial-cluster-state=existing
