# stops at: found
sed -i -e 's#--data-dir=/var/lib/etcd-data#--data-dir=/var/lib/etcd#' -e 's#path: /var/lib/etcd$#path: /var/lib/etcd-data#' /etc/kubernetes/manifests/etcd.yaml
sleep 30
crictl stop $(crictl ps -q --name kube-apiserver)
