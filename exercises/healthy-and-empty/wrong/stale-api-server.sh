# stops at: found
# etcd has its data again, but the API server keeps its cache.
sed -i 's#--data-dir=/var/lib/etcd-data#--data-dir=/var/lib/etcd#' /etc/kubernetes/manifests/etcd.yaml
sleep 15
