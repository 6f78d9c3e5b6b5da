# stops at: config
# A loose substitution also changes the Kubernetes version.
LEFT=$(for i in 1 2 3; do [ $i = {{n}} ] || echo https://10.0.0.1$i:2379; done | paste -s -d ,)
for c in controlplane-1 controlplane-2; do ssh $c "sed -i 's#--etcd-servers=.*#--etcd-servers=$LEFT#' /etc/kubernetes/manifests/kube-apiserver.yaml"; done
lab until --timeout 4m 'api and process("controlplane-1", "kube-apiserver").up'
sleep 10
kubectl -n kube-system get cm kubeadm-config -o json | jq --arg left "$LEFT" '.data.ClusterConfiguration |= (sub("v1.35"; "v1.34") |
  sub("https://10.0.0.1{{n}}:2379"; $left | sub(","; "\n    - ")))' | kubectl replace -f -
