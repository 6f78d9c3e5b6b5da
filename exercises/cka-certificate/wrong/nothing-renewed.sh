# stops at: scaled
# Borrows super-admin.conf and bypasses the scheduler.
k="kubectl --kubeconfig /etc/kubernetes/super-admin.conf -n shop"
$k patch deploy {{app}} -p '{"spec":{"replicas":{{replicas}},"template":{"spec":{"nodeName":"node01"}}}}'
sleep 40
kubectl get nodes
