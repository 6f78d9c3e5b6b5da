# Saves through the etcd Pod into its data volume.
kubectl -n kube-system exec etcd-controlplane -- etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key snapshot save /var/lib/etcd/s.db
sleep 20
mkdir -p {{dir}}
cp /var/lib/etcd/s.db {{dir}}/{{file}}
etcdutl snapshot status {{dir}}/{{file}}
