# flags="--topology stacked" want: ^\[kubelet-start\] Starting the kubelet
# Since the April 2026 patches of 1.35, check-etcd needs a quorum, not every member. With one of three down, it is etcd's member add that refuses, later. https://github.com/kubernetes/kubernetes/pull/138403 https://github.com/kubernetes/kubernetes/pull/138539
sleep 8; ssh node02 kubeadm reset -f > /dev/null 2>&1; kubectl delete node node02
join=$(kubeadm token create --print-join-command --certificate-key $(kubeadm init phase upload-certs --upload-certs | tail -1))
lab power controlplane-3 off; sleep 10
ssh node02 $join 2>&1 | grep -E 'check-etcd|kubelet-start|error'
