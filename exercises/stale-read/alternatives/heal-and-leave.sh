# The last thing is to heal: the member that was cut off catches up afterwards.
lab partition m3
sleep 5
lab until leader
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379,http://10.0.0.12:2379 etcdctl put /stock/{{item}} 9
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl get --consistency=s /stock/{{item}}
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl get /stock/{{item}}
lab heal
