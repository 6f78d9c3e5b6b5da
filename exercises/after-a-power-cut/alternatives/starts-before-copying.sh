# Another failed start changes nothing.
lab start all; sleep 3; lab kill all
mkdir saved && cp -a m1.etcd m2.etcd m3.etcd saved/
for m in m1 m2 m3; do lab logs $m -n 3; done
best=$(for f in saved/*/member/snap/db; do echo $(etcdutl snapshot status $f -w json | jq .revision) $f; done | sort -n | tail -n 1 | cut -d" " -f2)
lab wipe all
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
for i in 1 2 3; do
  etcdutl snapshot restore $best --skip-hash-check --name m$i --data-dir m$i.etcd \
    --initial-cluster $ALL --initial-advertise-peer-urls http://10.0.0.1$i:2380 \
    --initial-cluster-token salvaged --bump-revision 1000000000 --mark-compacted
done
lab start all
