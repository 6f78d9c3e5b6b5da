# flags="--topology stacked" want: ERROR ControlPlaneNodesReady.*controlplane-3
# kubeadm refuses to upgrade while a control plane node is NotReady. https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/ https://github.com/ubicloud/ubicloud/pull/5411
sleep 5; lab power controlplane-3 off; sleep 70
kubectl get node controlplane-3
sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update > /dev/null; apt-get install -y kubeadm > /dev/null
kubeadm upgrade apply v1.36.0 -y 2>&1 | grep -E 'ERROR|SUCCESS'
