mkdir saved && mv m1.etcd m2.etcd m3.etcd saved/
best=$(for f in saved/*/member/snap/db; do echo $(etcdutl snapshot status $f -w json 2> /dev/null | jq .revision) $f; done | sort -n | tail -n 1 | cut -d" " -f2)
etcdutl hashkv $best
cluster=m1=http://10.0.0.11:2380
etcdutl snapshot restore $best --skip-hash-check --name m1 --initial-cluster $cluster --initial-advertise-peer-urls http://10.0.0.11:2380
lab start m1
export ETCDCTL_ENDPOINTS=m1:2379
for i in 2 3; do
  until etcdctl member add m$i --peer-urls http://10.0.0.1$i:2380; do sleep 2; done
  cluster=$cluster,m$i=http://10.0.0.1$i:2380
  lab start m$i --initial-cluster $cluster --initial-cluster-state existing
done
