# stops at: firewall
ssh etcd-3 iptables -A INPUT -p tcp --sport 2380 -j ACCEPT
for host in etcd-1 etcd-2 etcd-3; do
  ssh $host 'iptables -A INPUT -i lo -p tcp --dport 2379 -j ACCEPT
    iptables -A INPUT -s 10.0.0.21,10.0.0.22 -p tcp --dport 2379 -j ACCEPT
    iptables -A INPUT -p tcp --dport 2379 -j REJECT --reject-with tcp-reset'
done
