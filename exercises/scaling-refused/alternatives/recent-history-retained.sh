# Compacts all but the last five revisions.
e() { etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key "$@"; }
e endpoint status -w table
e compact $(( $(e endpoint status -w json | jq '.[0].Status.header.revision') - 5 ))
e defrag
e alarm disarm
kubectl -n shop scale deploy {{app}} --replicas {{pods}}
sleep 60
kubectl -n shop get deploy; e endpoint status -w table
