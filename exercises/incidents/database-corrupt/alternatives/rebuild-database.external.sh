# This works only because the cluster was never restored, so the write-ahead log has every write.
ssh {{host}} '{{stop}}; mv /var/lib/etcd/member/snap /root/; {{start}}'
sleep 10
etcdctl alarm disarm
