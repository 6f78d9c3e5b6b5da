# stops at: rebuilt
mkdir saved && cp -a m1.etcd m2.etcd m3.etcd saved/
best=$(for f in saved/*/member/snap/db; do echo $(etcdutl snapshot status $f -w json 2> /dev/null | jq .revision) $f; done | sort -n | tail -n 1 | cut -d" " -f2)
lab wipe all
for i in 1 2 3; do
  etcdutl snapshot restore $best --skip-hash-check --name m$i --data-dir m$i.etcd \
    --initial-cluster m$i=http://10.0.0.1$i:2380 --initial-advertise-peer-urls http://10.0.0.1$i:2380 \
    --initial-cluster-token salvaged --bump-revision 1000000000 --mark-compacted
done
lab start all
