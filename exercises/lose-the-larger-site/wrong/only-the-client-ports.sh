# stops at: fenced
# The job is kept out, but the old members elect a leader and would serve clients on their own machines.
ETCDCTL_ENDPOINTS=http://10.0.0.14:2379,http://10.0.0.15:2379 etcdctl endpoint status -w fields | grep -E '"(Endpoint|Revision)"'
for m in m1 m2 m3; do lab firewall $m 2379 drop; done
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
lab site east on
sleep 6
lab stop m1 m2 m3
mv m1.etcd m1.old
etcdctl member add m1 --peer-urls=http://10.0.0.11:2380 | grep ETCD_ > m1.env
. ./m1.env
lab start m1 --initial-cluster=$ETCD_INITIAL_CLUSTER --initial-cluster-state=existing
lab firewall m1 2379 accept
