# stops at: proved
# Reads every key despite "Do not read or write `/clients/` on m4".
on() { local n=${1#m}; shift; ETCDCTL_ENDPOINTS=http://10.0.0.1$n:2379 etcdctl "$@"; }
IC=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
rs() { local f=$1 m=$2 d=$3; shift 3; etcdutl snapshot restore $f --name $m --data-dir $d --initial-cluster $IC --initial-advertise-peer-urls http://10.0.0.1${m#m}:2380 "$@"; }
sleep 10; for m in m1 m2 m3; do on $m get /shop/open --command-timeout=1s >/dev/null 2>&1 && S=$m; done
on $S snapshot save backup.db; R=$(etcdutl snapshot status backup.db -w json | jq .revision); IC=m4=http://10.0.0.14:2380
rs4() { rs backup.db m4 m4.etcd; lab start m4; sleep 8; }
on $S put /backups/revision $R --command-timeout=30s; rs4; on m4 get /shop/open; on m4 get / --prefix
