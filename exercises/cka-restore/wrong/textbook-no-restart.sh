# stops at: works
# Changes the hostPath and restarts nothing, so the caches are stale.
etcdutl snapshot restore {{file}} --data-dir {{folder}} 2>&1 | tail -1
sed -i 's#path: /var/lib/etcd$#path: {{folder}}#' /etc/kubernetes/manifests/etcd.yaml
sleep 60
kubectl -n shop scale deploy {{app}} --replicas 4
sleep 30; kubectl -n shop get deploy
