# stops at: fenced
# East is fenced, but the survivor that was not recovered rejoins the old cluster and serves its clients.
for m in m1 m2 m3; do lab firewall $m 2379 drop; done
export ETCDCTL_ENDPOINTS=http://10.0.0.1{{ahead}}:2379
etcdctl snapshot save west.db
lab stop m{{ahead}}
etcdutl snapshot restore west.db --name m{{ahead}} --data-dir new.etcd --initial-cluster-token west-1 \
  --initial-cluster m{{ahead}}=http://10.0.0.1{{ahead}}:2380 --initial-advertise-peer-urls http://10.0.0.1{{ahead}}:2380
lab start m{{ahead}} --data-dir new.etcd
lab until leader
etcdctl put /active-site west
lab site east on
