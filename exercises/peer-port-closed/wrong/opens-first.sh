# stops at: found
# Opens the port before it writes the name.
for i in 1 2 3; do ETCDCTL_ENDPOINTS=http://10.0.0.1$i:2379 etcdctl endpoint health || B=$i; done
lab firewall m$B 2380 accept
sleep 10
etcdctl put /closed m$B
sleep 15
