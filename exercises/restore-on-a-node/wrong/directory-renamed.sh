# stops at: api
# The manifest names a missing directory, so the next start is empty.
etcdutl snapshot restore {{file}} --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml; sleep 20
crictl stop $(crictl ps -q --name kube-apiserver); sleep 20; mv /var/lib/etcd /var/lib/etcd.old; mv /var/lib/etcd-restored /var/lib/etcd
