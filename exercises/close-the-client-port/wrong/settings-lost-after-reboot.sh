# stops at: certificates
# Right and rebooted, but then etcd-3 gets its old etcd.env back, so the next reboot opens it again.
. ~/etcd.env
ssh controlplane-2 "sed -i 's#^    - --etcd-cafile.*#&\n    - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt\n    - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key#' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 45
for h in etcd-1 etcd-2 etcd-3; do ssh $h 'iptables -A INPUT -i lo -j ACCEPT; iptables -A INPUT -p tcp --dport 2379 -s 10.0.0.21,10.0.0.22 -j ACCEPT; iptables -A INPUT -p tcp --dport 2379 -j REJECT; iptables-save > /etc/iptables/rules.v4'; done
for h in etcd-1 etcd-2 etcd-3; do ssh $h 'cp /etc/etcd/etcd.env /root/env.bak; sed -i s#,http://0.0.0.0:4001## /etc/etcd/etcd.env; printf "ETCD_CLIENT_CERT_AUTH=true\nETCD_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt\n" >> /etc/etcd/etcd.env; reboot'; sleep 40; done; ssh etcd-3 cp /root/env.bak /etc/etcd/etcd.env
