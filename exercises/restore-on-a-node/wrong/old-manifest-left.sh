# stops at: restored
# The original manifest can take over after a reboot.
cp /etc/kubernetes/manifests/etcd.yaml /root/etcd.orig
etcdutl snapshot restore {{file}} --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted
sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
sleep 20
crictl stop $(crictl ps -q --name kube-apiserver); cp /root/etcd.orig /etc/kubernetes/manifests/etcd-backup.yaml
