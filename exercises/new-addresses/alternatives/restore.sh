for n in 1 2 3; do ssh server-$n 'systemctl stop etcd; mv /var/lib/etcd /var/lib/etcd.old; sed -i s/10.0.0.1/10.0.0.5/g /etc/etcd/etcd.env'; done
cp /var/lib/etcd.old/member/snap/db /tmp/source.db
for n in 2 3; do scp /tmp/source.db server-$n:/tmp/; done
for n in 1 2 3; do
  ssh server-$n "etcdutl snapshot restore /tmp/source.db --skip-hash-check --name server-$n --data-dir /var/lib/etcd \
    --initial-cluster server-1=http://10.0.0.51:2380,server-2=http://10.0.0.52:2380,server-3=http://10.0.0.53:2380 \
    --initial-advertise-peer-urls http://10.0.0.5$n:2380 --initial-cluster-token moved; systemctl start etcd"
done
