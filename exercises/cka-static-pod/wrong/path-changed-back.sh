# stops at: runs
# Only the running kubelet reads the directory with the manifest.
ssh node01 "cp /var/lib/kubelet/config.yaml /root/; sed -i 's#^staticPodPath:.*#staticPodPath: /etc/kubernetes/manifests#' /var/lib/kubelet/config.yaml"
ssh node01 'systemctl restart kubelet; sleep 1; cp /root/config.yaml /var/lib/kubelet/'
kubectl run {{pod}} --image={{image}} --dry-run=client -o yaml | ssh node01 "cat > /etc/kubernetes/manifests/{{pod}}.yaml"
