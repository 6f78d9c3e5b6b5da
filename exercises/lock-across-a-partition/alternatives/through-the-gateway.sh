# The second worker is curl: it locks, writes and unlocks through the JSON gateway.
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl lock --ttl=5 job -- sh work.sh first 40 &
sleep 2
lab partition m1,m2 m3
lab until leader
LEASE=$(ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl lease grant 60 | awk '{print $2}')
KEY=$(curl -s http://m1:2379/v3/lock/lock -d "{\"name\":\"$(printf job | base64)\",\"lease\":\"$(printf %d 0x$LEASE)\"}" | sed 's/.*"key":"\([^"]*\)".*/\1/')
curl -s http://m1:2379/v3/kv/put -d "{\"key\":\"$(printf result | base64)\",\"value\":\"$(printf second | base64)\"}"
curl -s http://m1:2379/v3/lock/unlock -d "{\"key\":\"$KEY\"}"
lab heal
sleep 90
