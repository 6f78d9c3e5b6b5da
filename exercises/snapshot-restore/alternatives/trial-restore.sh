# Stops the cluster first, verifies by a trial restore, which the lesson calls the only complete test, and then wipes.
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save backup.db
lab stop all
etcdutl snapshot restore backup.db --data-dir trial.etcd
lab wipe all
C=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
for i in 1 2 3; do etcdutl snapshot restore backup.db --name m$i --initial-cluster $C --initial-advertise-peer-urls http://10.0.0.1$i:2380; done
lab start all; lab until leader
etcdctl put /shop/open yes
