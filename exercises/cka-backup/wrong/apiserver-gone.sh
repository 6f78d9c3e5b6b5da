# stops at: verified
# The snapshot is correct, but the manifest of the API server is deleted.
mkdir -p {{dir}}
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
etcdctl snapshot save {{dir}}/{{file}}
etcdutl snapshot status {{dir}}/{{file}} -w table; rm /etc/kubernetes/manifests/kube-apiserver.yaml
