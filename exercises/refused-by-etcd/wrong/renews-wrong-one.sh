# stops at: running
# Renews the API server's serving certificate.
kubeadm certs renew apiserver
systemctl restart kubelet
sleep 50
kubectl -n shop scale deploy {{app}} --replicas {{pods}}
