# stops at: moved
for n in 1 2 3; do
  ssh server-$n 'sed -i s/10.0.0.1/10.0.0.5/g /etc/etcd/etcd.env; echo ETCD_FORCE_NEW_CLUSTER=true >> /etc/etcd/etcd.env; systemctl restart etcd'
done
