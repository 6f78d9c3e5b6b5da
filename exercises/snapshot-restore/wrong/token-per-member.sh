# stops at: open-again
# Gives each member its own cluster token.
ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save backup.db
etcdutl snapshot status backup.db
lab stop all
lab wipe all
for i in 1 2 3; do etcdutl snapshot restore backup.db --name m$i --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 --initial-cluster-token etcd-cluster-$i --initial-advertise-peer-urls http://10.0.0.1$i:2380 2>/dev/null; done
lab start all
sleep 6
etcdctl put /shop/open yes
