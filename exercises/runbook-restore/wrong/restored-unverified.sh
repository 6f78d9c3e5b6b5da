# stops at: copied
LEFT=$(lab status | awk '$2 == "up" {print $1}')
until ETCDCTL_ENDPOINTS=http://10.0.0.1${LEFT#m}:2379 etcdctl snapshot save survivor.db; do sleep 1; done
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
for m in m1 m2 m3; do
  [ $m = $LEFT ] || etcdutl snapshot restore survivor.db --name $m --initial-cluster $ALL \
    --initial-advertise-peer-urls http://10.0.0.1${m#m}:2380 --data-dir $m.etcd
done
etcdutl snapshot status survivor.db
