for node in {{hosts}}; do ssh $node '{{stop}}; rm -rf /var/lib/etcd'; scp /opt/backup/etcd.db $node:/tmp/; done
cluster={{host}}=https://{{ip}}:2380,{{peer}}=https://{{peer_ip}}:2380,{{third}}=https://{{third_ip}}:2380
restore="etcdutl snapshot restore /tmp/etcd.db --data-dir /var/lib/etcd --initial-cluster $cluster"
restore="$restore --initial-cluster-token restore-1 --bump-revision 1000000000 --mark-compacted"
for m in ${cluster//,/ }; do ssh ${m%=*} $restore --name ${m%=*} --initial-advertise-peer-urls ${m#*=}; done
for node in {{hosts}}; do ssh $node '[ {{topology}} = stacked ] || chown -R etcd:etcd /var/lib/etcd; {{start}}'; done
