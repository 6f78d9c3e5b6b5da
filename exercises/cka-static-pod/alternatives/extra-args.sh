# Selects the manifest directory with a flag in /etc/default/kubelet. The manifest is a symbolic link.
kubectl run {{pod}} --image={{image}} --dry-run=client -o yaml | ssh node01 'mkdir -p /srv/pods; cat > /srv/p.yml; ln -s /srv/p.yml /srv/pods/'
ssh node01 'echo KUBELET_EXTRA_ARGS=--pod-manifest-path=/srv/pods > /etc/default/kubelet; systemctl restart kubelet'
sleep 25
