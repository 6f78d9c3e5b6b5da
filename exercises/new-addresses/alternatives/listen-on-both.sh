# Listens on both addresses, as the lesson advises, then removes the old one from etcd.env and the machine. A restart is safe.
for n in 1 2 3; do ssh server-$n "ip addr add 10.0.0.1$n/24 dev eth0; sed -i -E 's/10\.0\.0\.1([123])/10.0.0.5\1/g; /LISTEN_PEER/s#\$#,http://10.0.0.1$n:2380#' /etc/etcd/etcd.env; systemctl restart etcd"; done
sleep 10
for n in 1 2 3; do etcdctl member update $(etcdctl member list | grep server-$n | cut -d, -f1) --peer-urls http://10.0.0.5$n:2380; done
sleep 1
for n in 1 2 3; do ssh server-$n "sed -i 's#,http://10.0.0.1$n:2380##' /etc/etcd/etcd.env; ip addr del 10.0.0.1$n/24 dev eth0"; done
sleep 70
