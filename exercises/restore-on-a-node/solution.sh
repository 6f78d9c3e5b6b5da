etcdutl snapshot status {{file}} -w table
etcdutl snapshot restore {{file}} --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
vi /etc/kubernetes/manifests/etcd.yaml
/path: .var.lib.etcd$/s/$/-restored/
wq
sleep 15
etcdctl get /registry/{{what}}/ --prefix --keys-only --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key
crictl stop $(crictl ps -q --name kube-apiserver)
sleep 15
kubectl get {{what}} -A
