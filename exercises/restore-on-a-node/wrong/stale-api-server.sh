# stops at: api
# etcd is restored, but the API server still lists objects from its stale cache.
etcdutl snapshot restore {{file}} --data-dir /var/lib/etcd-restored
sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
sleep 30
