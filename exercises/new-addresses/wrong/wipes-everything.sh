# stops at: recovered
for n in 1 2 3; do ssh server-$n 'sed -i s/10.0.0.1/10.0.0.5/g /etc/etcd/etcd.env; rm -r /var/lib/etcd; systemctl restart etcd'; done
