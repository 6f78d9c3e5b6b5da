# stops at: volume
# The data directory is only a link to another place.
. ~/etcd.env
findmnt /var/lib/etcd
CLUSTER=controlplane-1=https://10.0.0.11:2380,controlplane-2=https://10.0.0.12:2380,controlplane-3=https://10.0.0.13:2380
for n in 1 2 3; do
  ssh controlplane-$n etcdutl snapshot restore /opt/backup/etcd.db --data-dir /var/lib/etcd-restored --name controlplane-$n \
    --initial-advertise-peer-urls https://10.0.0.1$n:2380 --initial-cluster $CLUSTER --initial-cluster-token restore-1 \
    --bump-revision 1000000000 --mark-compacted
done
for n in 1 2 3; do ssh controlplane-$n 'mv /etc/kubernetes/manifests/*.yaml /root/stopped/'; done
for n in 1 2 3; do ssh controlplane-$n 'while pgrep -x etcd || pgrep -x kube-apiserver; do sleep 1; done'; done
for n in 1 2 3; do ssh controlplane-$n 'ln -s /var/lib/etcd-restored /var/lib/etcd/current; sed -i "s#path: /var/lib/etcd\$#path: /var/lib/etcd/current#" /root/stopped/etcd.yaml'; done
for n in 1 2 3; do ssh controlplane-$n mv /root/stopped/etcd.yaml /etc/kubernetes/manifests/; done
until etcdctl endpoint health --cluster; do sleep 1; done
for n in 1 2 3; do etcdctl --endpoints controlplane-$n:2379 get /registry/configmaps/billing/rates --count-only -w fields; done
for n in 1 2 3; do ssh controlplane-$n 'mv /root/stopped/*.yaml /etc/kubernetes/manifests/'; done
for node in controlplane-{1,2,3} node0{1,2}; do ssh $node systemctl restart kubelet; done
