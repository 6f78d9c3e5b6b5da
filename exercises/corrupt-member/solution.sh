etcdctl endpoint hashkv --cluster
line=$(etcdctl member list | grep ', {{member}},')
lab stop {{member}}
etcdctl member remove ${line%%,*}
mv -T {{member}}.etcd/member {{member}}.etcd/member.corrupt
etcdctl member add {{member}} --peer-urls $(echo $line | cut -d, -f4)
lab start {{member}} --initial-cluster-state=existing
sleep 5
etcdctl endpoint hashkv --cluster
etcdctl alarm disarm
etcdctl put repaired yes
