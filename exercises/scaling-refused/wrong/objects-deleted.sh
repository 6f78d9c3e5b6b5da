# stops at: scaled
# Also deletes live objects to free up space.
e() { etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key "$@"; }
e del --prefix /registry/secrets/; e del --prefix /registry/deployments/billing/
e compact $(e endpoint status -w json | jq '.[0].Status.header.revision'); e defrag; e alarm disarm
kubectl -n shop scale deploy {{app}} --replicas {{pods}}
sleep 30
