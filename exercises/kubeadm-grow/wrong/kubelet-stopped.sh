# stops at: balanced
# The node is still reported as Ready, and its static Pods keep running.
KEY=$(kubeadm init phase upload-certs --upload-certs | tail -n 1)
for host in node03 node04; do ssh $host $(kubeadm token create --print-join-command --certificate-key $KEY); done
for host in node03 node04; do echo "    server $host $host:6443 check check-ssl verify none"; done | ssh lb 'cat >> /etc/haproxy/haproxy.cfg'
ssh lb systemctl restart haproxy
ssh node04 systemctl stop kubelet
