# stops at: second
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl lock --ttl=5 job sh work.sh first 40 &
sleep 2
lab partition m3
sleep 10
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379,http://10.0.0.12:2379 etcdctl put result second
