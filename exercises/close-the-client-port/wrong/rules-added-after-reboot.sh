# stops at: firewall
. ~/etcd.env
ssh controlplane-2 "sed -i -e '/--etcd-cafile/a\    - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt' \
  -e '/--etcd-cafile/a\    - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 3; until kubectl -s https://controlplane-2:6443 get --raw /readyz; do sleep 1; done
ssh {{plain}} sed -i s#,http://0.0.0.0:4001## /etc/etcd/etcd.env
for host in etcd-1 etcd-2 etcd-3; do
  until etcdctl endpoint health --cluster; do sleep 1; done
  printf '%s\n' ETCD_CLIENT_CERT_AUTH=true ETCD_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt |
    ssh $host 'cat >> /etc/etcd/etcd.env; reboot'
  sleep 20
done
for host in etcd-1 etcd-2 etcd-3; do
  ssh $host 'iptables -A INPUT -i lo -p tcp --dport 2379 -j ACCEPT
    iptables -A INPUT -s 10.0.0.21,10.0.0.22 -p tcp --dport 2379 -j ACCEPT
    iptables -A INPUT -p tcp --dport 2379 -j REJECT --reject-with tcp-reset'
done
