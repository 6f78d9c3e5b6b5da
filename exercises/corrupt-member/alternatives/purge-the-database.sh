# This works only because the cluster was never restored, so the write-ahead log has every write.
etcdctl endpoint hashkv --cluster
lab stop {{member}}
mv {{member}}.etcd/member/snap snap.backup
lab start {{member}}
sleep 5
etcdctl alarm disarm
etcdctl put repaired yes
