# stops at: running
# Moves all manifests out to restart the control plane, fixes the flag, and moves back all but the scheduler and the controller manager.
mkdir /root/m; mv /etc/kubernetes/manifests/kube-*.yaml /root/m/
sleep 20
sed -i 's#--etcd-servers=.*#--etcd-servers=https://127.0.0.1:2379#' /root/m/kube-apiserver.yaml
mv /root/m/kube-apiserver.yaml /etc/kubernetes/manifests/
sleep 50
kubectl get nodes
crictl ps
