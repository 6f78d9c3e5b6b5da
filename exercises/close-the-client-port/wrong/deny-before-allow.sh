# stops at: firewall
# The appended rule follows the one that drops, so it never matches.
for host in etcd-1 etcd-2 etcd-3; do ssh $host iptables -A INPUT -p tcp --dport 2379 -j DROP; done
for host in etcd-1 etcd-2 etcd-3; do ssh $host iptables -A INPUT -s 10.0.0.21,10.0.0.22 -p tcp --dport 2379 -j ACCEPT; done
sleep 12
for host in etcd-1 etcd-2 etcd-3; do ssh $host iptables -F; done
for host in etcd-1 etcd-2 etcd-3; do
  ssh $host 'iptables -A INPUT -i lo -p tcp --dport 2379 -j ACCEPT
    iptables -A INPUT -s 10.0.0.21,10.0.0.22 -p tcp --dport 2379 -j ACCEPT
    iptables -A INPUT -p tcp --dport 2379 -j REJECT --reject-with tcp-reset'
done
