# stops at: finished
# Recovers, then puts the saved etcd.env back to drop its temporary settings. That has the old addresses, so no member can start again.
for n in 1 2 3; do ssh server-$n "cp /etc/etcd/etcd.env /root/etcd.env.bak; ip addr add 10.0.0.1$n/24 dev eth0; systemctl restart etcd"; done
sleep 5
for n in 1 2 3; do etcdctl member update $(etcdctl member list | grep server-$n | cut -d, -f1) --peer-urls http://10.0.0.5$n:2380; done
for n in 1 2 3; do ssh server-$n "sed -i s/10.0.0.1/10.0.0.5/g /etc/etcd/etcd.env; systemctl restart etcd; ip addr del 10.0.0.1$n/24 dev eth0; cp /root/etcd.env.bak /etc/etcd/etcd.env"; done
