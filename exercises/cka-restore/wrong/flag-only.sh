# stops at: restored
# Changes only --data-dir, so etcd starts empty inside its container.
etcdutl snapshot restore {{file}} --data-dir {{folder}} 2>&1 | tail -1
sed -i 's#--data-dir=/var/lib/etcd#--data-dir={{folder}}#' /etc/kubernetes/manifests/etcd.yaml
sleep 60
kubectl -n shop scale deploy {{app}} --replicas 4
sleep 10; kubectl -n shop get deploy
