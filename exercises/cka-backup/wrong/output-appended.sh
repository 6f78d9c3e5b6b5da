# stops at: saved
# The checksum is no longer at the end of the file, so a restore fails.
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
F={{dir}}/{{file}}; mkdir -p {{dir}}
etcdctl snapshot save $F
etcdutl snapshot status $F | tee -a $F
etcdutl snapshot status $F
