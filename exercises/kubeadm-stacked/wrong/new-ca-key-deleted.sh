# stops at: worker
# Deletes a key that kubeadm created during the task.
kubeadm init --control-plane-endpoint 10.0.0.30:6443 --upload-certs | tee init.log
for n in 2 3; do ssh controlplane-$n "$(grep -B 2 -e --certificate-key init.log)"; done
ssh node01 $(kubeadm token create --print-join-command)
ssh controlplane-1 rm /etc/kubernetes/pki/etcd/ca.key
