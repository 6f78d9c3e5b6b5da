# stops at: fenced
# m2 and m3 are no quorum, until the survivor that was not recovered rejoins them.
for m in m1 m2 m3; do lab firewall $m 2379 drop; done
lab firewall m1 2380 drop
export ETCDCTL_ENDPOINTS=http://10.0.0.1{{ahead}}:2379
etcdctl snapshot save west.db
lab stop m{{ahead}}
etcdutl snapshot restore west.db --name m{{ahead}} --data-dir new.etcd --initial-cluster-token west-1 \
  --initial-cluster m{{ahead}}=http://10.0.0.1{{ahead}}:2380 --initial-advertise-peer-urls http://10.0.0.1{{ahead}}:2380
lab start m{{ahead}} --data-dir new.etcd
lab until leader
etcdctl put /active-site west
lab site east on
