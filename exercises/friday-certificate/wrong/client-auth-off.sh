# stops at: api
# Renews the certificate, but also disables client certificate authentication.
sed -i 's#- --client-cert-auth=true#- --client-cert-auth=false#' /etc/kubernetes/manifests/etcd.yaml
kubeadm certs renew etcd-server
sleep 60
etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key endpoint health
sleep 60
