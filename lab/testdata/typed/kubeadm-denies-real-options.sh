# flags="--topology stacked" want: kubelet configuration for this node was successfully
# kubeadm upgrade node has phases. https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/
sleep 5; ssh controlplane-2 kubeadm upgrade node phase kubelet-config
