# stops at: firewall
for host in etcd-1 etcd-2 etcd-3; do ssh $host iptables -A INPUT -s 10.0.0.31 -p tcp --dport 2379 -j REJECT; done
