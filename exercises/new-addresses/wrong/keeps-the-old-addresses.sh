# stops at: moved
for n in 1 2 3; do ssh server-$n "ip addr add 10.0.0.1$n/24 dev eth0; systemctl restart etcd"; done
