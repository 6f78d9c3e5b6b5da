# The first member is restored while the old cluster still has a leader.
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
for i in 1 2 3; do
  etcdutl snapshot restore {{file}} --name m$i --data-dir new/m$i --initial-cluster $ALL \
    --initial-cluster-token new --initial-advertise-peer-urls http://10.0.0.1$i:2380
  lab stop m$i; sleep 5; lab start m$i --data-dir=$HOME/new/m$i; sleep 10
done
etcdctl put {{key}} yes
