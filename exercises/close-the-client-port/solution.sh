. ~/etcd.env
ssh etcd-1 ss -tn sport = :2379
for host in etcd-1 etcd-2 etcd-3; do
  ssh $host 'iptables -A INPUT -i lo -p tcp --dport 2379 -j ACCEPT
    iptables -A INPUT -s 10.0.0.21,10.0.0.22 -p tcp --dport 2379 -j ACCEPT
    iptables -A INPUT -p tcp --dport 2379 -j REJECT --reject-with tcp-reset
    iptables-save > /etc/iptables/rules.v4'
done
for node in controlplane-1 controlplane-2; do ssh $node grep -e --etcd- /etc/kubernetes/manifests/kube-apiserver.yaml; done
ssh controlplane-2 "sed -i -e '/--etcd-cafile/a\    - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt' \
  -e '/--etcd-cafile/a\    - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 3; until kubectl -s https://controlplane-2:6443 get --raw /readyz; do sleep 1; done
for host in etcd-1 etcd-2 etcd-3; do ssh $host grep LISTEN_CLIENT /etc/etcd/etcd.env; done
ssh {{plain}} sed -i s#,http://0.0.0.0:4001## /etc/etcd/etcd.env
for host in etcd-1 etcd-2 etcd-3; do
  until etcdctl endpoint health --cluster; do sleep 1; done
  printf '%s\n' ETCD_CLIENT_CERT_AUTH=true ETCD_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt |
    ssh $host 'cat >> /etc/etcd/etcd.env; systemctl restart etcd'
done
for host in etcd-1 etcd-2 etcd-3; do
  until etcdctl endpoint health --cluster; do sleep 1; done
  ssh $host reboot; sleep 15
done
