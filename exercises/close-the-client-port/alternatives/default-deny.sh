# Certificates first, and then a policy that drops whatever is not listed.
. ~/etcd.env
ssh controlplane-2 "sed -i -e '/--etcd-cafile/a\    - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt' \
  -e '/--etcd-cafile/a\    - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 3; until kubectl -s https://controlplane-2:6443 get --raw /readyz; do sleep 1; done
ssh {{plain}} sed -i s#,http://0.0.0.0:4001## /etc/etcd/etcd.env
for host in etcd-1 etcd-2 etcd-3; do
  until etcdctl endpoint health --cluster; do sleep 1; done
  printf '%s\n' ETCD_CLIENT_CERT_AUTH=true ETCD_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt |
    ssh $host 'cat >> /etc/etcd/etcd.env; systemctl restart etcd'
done
cat > rules.v4 <<'END'
*filter
:INPUT DROP [0:0]
-A INPUT -i lo -j ACCEPT
-A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
-A INPUT -p tcp --dport 22 -j ACCEPT
-A INPUT -s 10.0.0.11,10.0.0.12,10.0.0.13 -p tcp --dport 2379:2380 -j ACCEPT
-A INPUT -s 10.0.0.21,10.0.0.22 -p tcp --dport 2379 -j ACCEPT
COMMIT
END
for host in etcd-1 etcd-2 etcd-3; do scp rules.v4 $host:/etc/iptables/; ssh $host systemctl restart firewall; done
# Each reboot of the leader causes an election, which is not an outage.
for host in etcd-1 etcd-2 etcd-3; do
  until etcdctl endpoint health --cluster; do sleep 1; done
  ETCDCTL_ENDPOINTS=$(echo https://10.0.0.1{1,2,3}:2379 | tr ' ' ,) etcdctl move-leader $(etcdctl member list | grep $host | cut -d, -f1)
  ssh $host reboot; sleep 15
done
