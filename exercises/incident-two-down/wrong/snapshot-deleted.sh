# stops at: copied
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save survivor.db
lab start m2
rm survivor.db
lab until leader
etcdctl put /incident/over yes
lab wait 6s
export ETCDCTL_ENDPOINTS=http://10.0.0.11:2379,http://10.0.0.12:2379
etcdctl member remove $(etcdctl member list | awk -F', ' '$3 == "m3" {print $1}')
lab wait 1s
etcdctl member add m3 --peer-urls=http://10.0.0.13:2380
lab start m3 --initial-cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 --initial-cluster-state=existing
lab wait 6s
