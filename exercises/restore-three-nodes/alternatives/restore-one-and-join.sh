# Restore a cluster of one, and let kubeadm join the other two nodes again.
. ~/etcd.env
scp {{holder}}:/opt/backup/etcd.db /root/etcd.db
for n in 1 2 3; do ssh controlplane-$n 'mkdir /root/stopped; mv /etc/kubernetes/manifests/*.yaml /root/stopped/'; done
for n in 1 2 3; do ssh controlplane-$n 'while pgrep -x etcd || pgrep -x kube-apiserver; do sleep 1; done; mv /var/lib/etcd /var/lib/etcd.old'; done
etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd --name controlplane-1 \
  --initial-advertise-peer-urls https://10.0.0.11:2380 --initial-cluster controlplane-1=https://10.0.0.11:2380 \
  --initial-cluster-token restore-1 --bump-revision 1000000000 --mark-compacted
for n in 2 3; do ssh controlplane-$n kubeadm reset -f --skip-phases remove-etcd-member; done
mv /root/stopped/*.yaml /etc/kubernetes/manifests/
until kubectl delete node --ignore-not-found controlplane-2 controlplane-3; do sleep 1; done
JOIN=$(kubeadm token create --print-join-command --certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -n 1))
for n in 2 3; do ssh controlplane-$n "$JOIN"; done
