# Only what has run out; the manifest is taken away and put back.
kubeadm certs check-expiration | grep invalid
kubeadm certs renew admin.conf
ln -sf /etc/kubernetes/admin.conf ~/.kube/config
kubectl -n shop scale deployment {{app}} --replicas={{replicas}}
kubectl -n shop get pods
kubeadm certs renew {{part}}.conf
mv /etc/kubernetes/manifests/kube-{{part}}.yaml /tmp/
sleep 20
mv /tmp/kube-{{part}}.yaml /etc/kubernetes/manifests/
