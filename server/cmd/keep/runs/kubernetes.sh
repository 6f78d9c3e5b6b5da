# --data kubernetes --on m1 --seed 9
hostname
etcdctl get /registry/pods --prefix --keys-only | head -5
ETCDCTL_ENDPOINTS=m1:2379 etcdctl snapshot save before.db
etcdctl del /registry/secrets --prefix
etcdctl endpoint status -w table
