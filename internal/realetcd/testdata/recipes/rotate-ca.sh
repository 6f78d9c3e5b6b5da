# tls=true
# The order of the certificates lesson: trust both CAs, restart each member, and then overwrite the certificates.
# A member reads a new certificate at the next handshake, but a new CA only when it starts.
# want healthy, large, isolated: early=failed rotated=ok old=failed rejoined=ok
e() { local n=$1; shift; ETCDCTL_ENDPOINTS=https://10.0.0.1$n:2379 etcdctl "$@"; }
switch() { lab stop m$1; lab start m$1; }
new() { ETCDCTL_CERT=certs/client-other-ca.crt ETCDCTL_KEY=certs/client-other-ca.key "$@"; }
# copy etcd-upgrades: roll() { … }
fill; strain
cp certs/ca.crt old-ca.crt
cat certs/other-ca.crt >> certs/ca.crt
echo "RESULT early=$(new status e 1 get k)"
export ETCDCTL_ENDPOINTS=https://10.0.0.11:2379
roll &
if [ $condition = isolated ]; then sleep 7; lab heal; fi
wait
until etcdctl endpoint health --cluster; do sleep 1; done
for file in server.crt server.key peer.crt peer.key; do cp certs/${file%.*}-other-ca.${file#*.} certs/$file; done
echo "RESULT rotated=$(ETCDCTL_CACERT=certs/other-ca.crt new status e 1 endpoint health --cluster)"
echo "RESULT old=$(ETCDCTL_CACERT=old-ca.crt status e 1 get k)"
switch 2; sleep 8
echo "RESULT rejoined=$(new status e 2 put k new)"
