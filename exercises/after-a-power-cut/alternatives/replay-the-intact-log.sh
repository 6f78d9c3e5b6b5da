# The cluster is young, so the one intact WAL still begins with its first entry.
mkdir saved && cp -a m1.etcd m2.etcd m3.etcd saved/
intact=$(for m in m1 m2 m3; do lab logs $m -n 3 | grep -qE 'v3 backend|SIGBUS' && echo $m; done)
rm -r $intact.etcd/member/snap
lab start $intact --force-new-cluster
export ETCDCTL_ENDPOINTS=$intact:2379
cluster=$intact=http://10.0.0.1${intact#m}:2380
for m in $(printf '%s\n' m1 m2 m3 | grep -v $intact); do
  lab wipe $m
  until etcdctl member add $m --peer-urls http://10.0.0.1${m#m}:2380; do sleep 2; done
  cluster=$cluster,$m=http://10.0.0.1${m#m}:2380
  lab start $m --initial-cluster $cluster --initial-cluster-state existing
done
