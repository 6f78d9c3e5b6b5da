# stops at: finished
for n in 1 2 3; do ssh server-$n 'systemctl stop etcd; sed -i s/10.0.0.1/10.0.0.5/g /etc/etcd/etcd.env'; done
echo ETCD_FORCE_NEW_CLUSTER=true >> /etc/etcd/etcd.env
systemctl start etcd
sleep 2
etcdctl member update $(etcdctl member list | cut -d, -f1) --peer-urls http://10.0.0.51:2380
for n in 2 3; do
  until etcdctl member add server-$n --peer-urls http://10.0.0.5$n:2380 > added; do sleep 2; done
  grep ^ETCD_INITIAL_CLUSTER added | ssh server-$n 'cat >> /etc/etcd/etcd.env; mv /var/lib/etcd /var/lib/etcd.old; systemctl start etcd'
done
