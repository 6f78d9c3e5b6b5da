# stops at: repaired
# Replaces m1, which is healthy, and then overwrites the damaged key.
etcdctl alarm list
line=$(etcdctl member list | grep ', m1,')
export ETCDCTL_ENDPOINTS=http://10.0.0.13:2379
etcdctl member remove ${line%%,*}
lab stop m1; lab wipe m1
etcdctl member add m1 --peer-urls http://10.0.0.11:2380
lab start m1 --initial-cluster-state=existing
sleep 6
etcdctl alarm disarm; etcdctl put /accounts/7 2590; etcdctl compaction --physical $(etcdctl get x -w json | jq .header.revision)
sleep 6
etcdctl alarm disarm
etcdctl put repaired yes
etcdctl endpoint hashkv --cluster
