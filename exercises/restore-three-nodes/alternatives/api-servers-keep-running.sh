# The API servers keep running. The revision bump ends their watches, so they rebuild their caches.
scp {{holder}}:/opt/backup/etcd.db /root/etcd.db
for n in 2 3; do scp /root/etcd.db controlplane-$n:/root/; done
for n in 1 2 3; do ssh controlplane-$n 'mkdir /root/stopped; mv /etc/kubernetes/manifests/etcd.yaml /root/stopped/'; done
for n in 1 2 3; do ssh controlplane-$n 'while pgrep -x etcd; do sleep 1; done; mv /var/lib/etcd /var/lib/etcd.old'; done
CLUSTER=controlplane-1=https://10.0.0.11:2380,controlplane-2=https://10.0.0.12:2380,controlplane-3=https://10.0.0.13:2380
for n in 1 2 3; do
  ssh controlplane-$n etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd --name controlplane-$n \
    --initial-advertise-peer-urls https://10.0.0.1$n:2380 --initial-cluster $CLUSTER --initial-cluster-token restore-1 \
    --bump-revision 1000000000 --mark-compacted
done
for n in 1 2 3; do ssh controlplane-$n mv /root/stopped/etcd.yaml /etc/kubernetes/manifests/; done
