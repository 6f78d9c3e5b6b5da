# stops at: fenced
# With their original flags, the three empty members found an empty cluster.
ETCDCTL_ENDPOINTS=http://10.0.0.1{{ahead}}:2379 etcdctl snapshot save west.db
lab stop m4 m5
for n in 4 5; do
  etcdutl snapshot restore west.db --name m$n --data-dir m$n.new --initial-advertise-peer-urls http://10.0.0.1$n:2380 \
    --initial-cluster m4=http://10.0.0.14:2380,m5=http://10.0.0.15:2380 \
    --initial-cluster-token west-1 --bump-revision 1000000000 --mark-compacted
  lab start m$n --data-dir m$n.new
done
lab until leader
export ETCDCTL_ENDPOINTS=http://10.0.0.14:2379
etcdctl put /active-site west
lab wipe m1 m2 m3
lab site east on
