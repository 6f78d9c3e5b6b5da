# The load balancer has a name in /etc/hosts. The worker finds the cluster at one node, and then uses the endpoint.
for h in controlplane-{1,2,3} node01; do ssh $h 'echo 10.0.0.30 k8s-api >> /etc/hosts'; done
kubeadm init --control-plane-endpoint k8s-api:6443 --upload-certs | tee init.log
for n in 2 3; do ssh controlplane-$n "$(grep -B 2 -e --certificate-key init.log)"; done
ssh node01 $(kubeadm token create --print-join-command | sed s/k8s-api/10.0.0.11/)
