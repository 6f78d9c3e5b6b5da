# The first worker exits during the partition, so the test is repeated.
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl lock --ttl=5 job -- sh work.sh first 40 > first.txt &
lab wait 1s
lab partition m3
lab until leader
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379,http://10.0.0.12:2379 etcdctl lock --ttl=5 job -- sh work.sh second 3
lab wait 60s
lab heal
lab wait 10s
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl lock --ttl=5 job -- sh work.sh first 40 > first.txt &
lab wait 1s
lab partition m3
lab until leader
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379,http://10.0.0.12:2379 etcdctl lock --ttl=5 job -- sh work.sh second 3
lab heal
lab wait 60s
