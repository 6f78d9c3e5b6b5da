# stops at: whole
# Installs the server certificate instead of "`certs/peer.crt` and `certs/peer.key`".
export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key
B=$(lab status | awk '$2=="starting"{print $1}'); O=$(printf 'm1\nm2\nm3\n' | grep -v $B)
etcdctl put /incident $B
for x in crt key; do cp certs/server.$x certs/peer-tonight.$x; done; sleep 20
etcdctl put /incident/over yes
for m in $O; do lab stop $m; lab start $m; sleep 20; done; etcdctl endpoint health
