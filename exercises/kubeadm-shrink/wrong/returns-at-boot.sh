# stops at: deleted
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
export ETCDCTL_CERT=/etc/kubernetes/pki/apiserver-etcd-client.crt ETCDCTL_KEY=/etc/kubernetes/pki/apiserver-etcd-client.key
for host in controlplane-2 controlplane-3; do
  sleep 6
  etcdctl member remove $(etcdctl member list | grep $host | cut -d, -f1)
  ssh $host poweroff
done
sleep 5
kubectl delete node controlplane-2 controlplane-3
lab power controlplane-2 controlplane-3 on
sleep 15
