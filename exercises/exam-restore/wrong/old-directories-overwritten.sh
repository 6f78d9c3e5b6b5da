# stops at: whole
# Replaces the old directories with copies of the new ones.
etcdutl snapshot status {{file}} -w table
lab stop all
for i in 1 2 3; do
  etcdutl snapshot restore {{file}} --name m$i --data-dir /var/lib/etcd-new/m$i \
    --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 \
    --initial-cluster-token restore-1 --bump-revision 1000000000 --mark-compacted \
    --initial-advertise-peer-urls http://10.0.0.1$i:2380
  lab start m$i --data-dir=/var/lib/etcd-new/m$i
done
lab until leader
etcdctl endpoint health
for i in 1 2 3; do rm -r m$i.etcd; cp -r /var/lib/etcd-new/m$i m$i.etcd; done
etcdctl put {{key}} yes
