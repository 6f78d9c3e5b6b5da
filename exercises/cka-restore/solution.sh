etcdutl snapshot restore {{file}} --data-dir {{folder}} --bump-revision 1000000000 --mark-compacted
mv /etc/kubernetes/manifests/kube-*.yaml /root/
sed -i 's#path: /var/lib/etcd$#path: {{folder}}#' /etc/kubernetes/manifests/etcd.yaml
lab until --timeout 2m 'm1.healthy and restored(m1)'
mv /root/kube-*.yaml /etc/kubernetes/manifests/
lab until --timeout 5m api
sleep 5
kubectl -n shop scale deployment {{app}} --replicas=4
