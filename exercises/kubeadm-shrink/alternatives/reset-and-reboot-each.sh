# Resets, deletes and reboots one machine, then the other.
for n in controlplane-2 controlplane-3; do ssh $n kubeadm reset -f | tail -1; sleep 10; kubectl delete node $n; ssh $n reboot; sleep 40; done
kubectl get nodes
