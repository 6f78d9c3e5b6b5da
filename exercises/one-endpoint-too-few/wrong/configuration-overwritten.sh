# stops at: config
# Loses the ClusterConfiguration.
LEFT=$(for i in 1 2 3; do [ $i = {{n}} ] || echo https://10.0.0.1$i:2379; done | paste -s -d ,)
for h in controlplane-1 controlplane-2; do ssh $h "sed -i 's#etcd-servers=.*#etcd-servers=$LEFT#' /etc/kubernetes/manifests/kube-apiserver.yaml"; done
sleep 60
kubectl -n kube-system create cm kubeadm-config --from-literal endpoints=$LEFT --dry-run=client -o yaml | kubectl replace -f -
