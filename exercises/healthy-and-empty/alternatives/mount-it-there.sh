# The volume is mounted where the flag points, and the flag stays.
sed -i 's#mountPath: /var/lib/etcd$#mountPath: /var/lib/etcd-data#' /etc/kubernetes/manifests/etcd.yaml
sleep 20
crictl stop $(crictl ps -q --name kube-apiserver)
