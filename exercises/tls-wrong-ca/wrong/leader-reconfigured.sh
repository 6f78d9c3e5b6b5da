# stops at: trusted
# Repairs the member without flags, and changes the flags of another one.
export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key
etcdctl endpoint health
ODD=m$(etcdctl endpoint health 2>&1 | grep 'is unhealthy' | grep -o '10.0.0.1[1-3]' | tail -c 2)
LEADER=$(lab status | awk '$3 == "leader" {print $1}')
ETCDCTL_ENDPOINTS=https://10.0.0.1${LEADER#m}:2379 etcdctl put /tls/odd $ODD
cp certs/peer.crt certs/peer-other-ca.crt; cp certs/peer.key certs/peer-other-ca.key
sleep 4; lab stop $LEADER; lab start $LEADER --snapshot-count=500
lab wait 6s
etcdctl put /tls/mended yes
lab wait 1s
