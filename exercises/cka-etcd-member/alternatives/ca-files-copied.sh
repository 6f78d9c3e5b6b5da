# Copies the CA files manually instead of using a certificate key.
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
etcdctl member remove $(etcdctl member list | awk -F', ' '$3 == "controlplane-{{n}}" {print $1}')
ssh controlplane-{{n}} mkdir -p /etc/kubernetes/pki/etcd
for f in ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key etcd/ca.crt etcd/ca.key; do scp /etc/kubernetes/pki/$f controlplane-{{n}}:/etc/kubernetes/pki/$f; done
ssh controlplane-{{n}} $(kubeadm token create --print-join-command) --control-plane
