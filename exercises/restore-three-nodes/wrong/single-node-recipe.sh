# stops at: cluster
scp {{holder}}:/opt/backup/etcd.db /root/etcd.db
for n in 2 3; do scp /root/etcd.db controlplane-$n:/root/; done
for n in 1 2 3; do ssh controlplane-$n 'mkdir /root/stopped; mv /etc/kubernetes/manifests/*.yaml /root/stopped/'; done
for n in 1 2 3; do ssh controlplane-$n 'while pgrep -x etcd || pgrep -x kube-apiserver; do sleep 1; done; mv /var/lib/etcd /var/lib/etcd.old'; done
for n in 1 2 3; do ssh controlplane-$n etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted; done
for n in 1 2 3; do ssh controlplane-$n mv /root/stopped/etcd.yaml /etc/kubernetes/manifests/; done
