ETCDCTL_ENDPOINTS=https://{{ip}}:2379 etcdctl snapshot save /tmp/etcd.db
for node in {{hosts}}; do scp /tmp/etcd.db $node:/root/; ssh $node 'mkdir /root/stopped; mv /etc/kubernetes/manifests/*.yaml /root/stopped/'; done
cluster={{host}}=https://{{ip}}:2380,{{peer}}=https://{{peer_ip}}:2380,{{third}}=https://{{third_ip}}:2380
restore="etcdutl snapshot restore /root/etcd.db --data-dir /var/lib/etcd --initial-cluster $cluster"
restore="$restore --initial-cluster-token restore-2 --bump-revision 1000000000 --mark-compacted"
for node in {{hosts}}; do ssh $node 'while pgrep -x etcd; do sleep 1; done; mv /var/lib/etcd /var/lib/etcd.separate'; done
for m in ${cluster//,/ }; do ssh ${m%=*} $restore --name ${m%=*} --initial-advertise-peer-urls ${m#*=}; done
for node in {{hosts}}; do ssh $node 'mv /root/stopped/*.yaml /etc/kubernetes/manifests/'; done
