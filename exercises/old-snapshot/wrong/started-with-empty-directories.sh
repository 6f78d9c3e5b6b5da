# stops at: restored
# Restores the snapshot, but starts the members with other directories.
etcdutl snapshot status nightly.db -w table
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
for i in 1 2 3; do
  etcdutl snapshot restore nightly.db --name m$i --initial-cluster $ALL \
    --initial-cluster-token restore-1 --bump-revision 1000000000 --mark-compacted \
    --initial-advertise-peer-urls http://10.0.0.1$i:2380 --data-dir m$i.etcd
done
for m in m1 m2 m3; do lab start $m --data-dir=$m.new --initial-cluster=$ALL --initial-cluster-state=new; done
lab until leader
lab wait 2s
for i in 1 2 3; do etcdctl put /orders/$i $i; done
etcdctl put /lost/orders $((5 - $(etcdctl get /orders --prefix --keys-only | grep -c .)))
