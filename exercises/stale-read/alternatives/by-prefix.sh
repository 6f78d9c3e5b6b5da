# Both reads use a prefix.
lab partition m3
lab until leader
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl put /stock/{{item}} 9
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl get --prefix /stock/ --consistency=s
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl get --prefix /stock/
lab heal
lab wait 3s
