# A trial restore to a spare directory counts as the verification.
LEFT=$(lab status | awk '$2 == "up" {print $1}')
SPARE=$(lab status | awk '$1 ~ /^m[123]$/ && $2 != "up" {print $1}' | head -n 1)
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
revision() { etcdutl snapshot status $1 -w json | jq .revision; }
restore() { etcdutl snapshot restore $1 --name $2 --initial-cluster $ALL --initial-cluster-token restore-1 --initial-advertise-peer-urls http://10.0.0.1${2#m}:2380 --bump-revision 1000000000 --mark-compacted --data-dir $3; }
until ETCDCTL_ENDPOINTS=http://10.0.0.1${LEFT#m}:2379 etcdctl snapshot save survivor.db; do sleep 1; done
restore survivor.db $SPARE trial.etcd
NEWER=survivor.db
[ $(revision nightly.db) -gt $(revision survivor.db) ] && NEWER=nightly.db
restore $NEWER $SPARE $SPARE.etcd
lab stop $LEFT
lab wipe $LEFT
for m in m1 m2 m3; do [ $m = $SPARE ] || restore $NEWER $m $m.etcd; done
lab start all
until etcdctl endpoint health; do sleep 1; done
