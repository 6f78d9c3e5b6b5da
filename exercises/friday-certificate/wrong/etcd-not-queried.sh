# stops at: answers
# Renews the certificate, but never queries etcd.
kubeadm certs renew etcd-server
lab until --timeout 6m api
kubectl get nodes
