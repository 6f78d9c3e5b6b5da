# Selects the manifest directory with a flag in /etc/default/kubelet.
kubectl run {{pod}} --image={{image}} --dry-run=client -o yaml | ssh node01 'mkdir -p /srv/pods; cat > /srv/pods/p.yml'
ssh node01 'echo KUBELET_EXTRA_ARGS=--pod-manifest-path=/srv/pods > /etc/default/kubelet; systemctl restart kubelet'
sleep 25
