# The flag, the mount and the volume all name the new directory.
etcdutl snapshot restore {{file}} --data-dir /var/lib/etcd-restored --name controlplane --initial-cluster controlplane=https://10.0.0.11:2380 --initial-advertise-peer-urls https://10.0.0.11:2380
sed -i 's#/var/lib/etcd$#/var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
sleep 25
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
etcdctl endpoint health
crictl stop $(crictl ps -q --name kube-apiserver)
sleep 15
kubectl get {{what}} -A
