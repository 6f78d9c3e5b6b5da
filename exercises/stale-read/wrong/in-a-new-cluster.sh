# stops at: moved-on
# Does the whole task in a new, empty cluster.
lab kill all
lab wipe all
lab start all
lab until leader
etcdctl put /stock/{{item}} 10
sleep 1
lab partition m3
lab until leader
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl put /stock/{{item}} 9
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl get /stock/{{item}} --consistency=s
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl get /stock/{{item}}
lab heal
lab wait 3s
