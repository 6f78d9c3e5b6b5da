sh defrag-all.sh &
etcdctl get config
wait
etcdctl compaction $(etcdctl get config -w json | jq .header.revision)
sleep 2
for m in m1 m2 m3; do lab stop $m; etcdutl defrag --data-dir $m.etcd; lab start $m; sleep 8; done
