# Each member is restored to a new directory, which is then copied into place.
LEFT=$(lab status | awk '$2 == "up" {print $1}')
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
revision() { etcdutl snapshot status $1 -w json | jq .revision; }
restore() { etcdutl snapshot restore $NEWER --name $1 --initial-cluster $ALL --initial-cluster-token restore-1 --initial-advertise-peer-urls http://10.0.0.1${1#m}:2380 --bump-revision 1000000000 --mark-compacted --data-dir new.etcd && rm -rf $1.etcd && cp -r new.etcd $1.etcd && rm -r new.etcd; }
until ETCDCTL_ENDPOINTS=http://10.0.0.1${LEFT#m}:2379 etcdctl snapshot save survivor.db; do sleep 1; done
NEWER=survivor.db
[ $(revision nightly.db) -gt $(revision survivor.db) ] && NEWER=nightly.db
for m in m1 m2 m3; do [ $m = $LEFT ] || restore $m; done
lab stop $LEFT
lab wipe $LEFT
restore $LEFT
lab start all
until etcdctl endpoint health; do sleep 1; done
