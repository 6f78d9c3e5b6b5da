export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
etcdctl endpoint status -w table
ls /var/lib/etcd/member
grep -E 'data-dir|mountPath|path: /var' /etc/kubernetes/manifests/etcd.yaml
vi /etc/kubernetes/manifests/etcd.yaml
%s#--data-dir=/var/lib/etcd-data#--data-dir=/var/lib/etcd#
wq
sleep 15
etcdctl get /registry/namespaces --prefix --keys-only
crictl stop $(crictl ps -q --name kube-apiserver)
sleep 15
kubectl get nodes
