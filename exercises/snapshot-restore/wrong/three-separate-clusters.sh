# stops at: open-again
# Without --initial-cluster, each member becomes a separate cluster.
etcdctl --endpoints 10.0.0.11:2379 snapshot save backup.db 2>/dev/null; etcdutl snapshot status backup.db
lab stop all; lab wipe all
for i in 1 2 3; do etcdutl snapshot restore backup.db --data-dir m$i.etcd 2>/dev/null; done
lab start all; sleep 5
etcdctl put /shop/open yes
