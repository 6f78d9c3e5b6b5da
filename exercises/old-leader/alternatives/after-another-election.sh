# Leadership had moved before; the new side is written to first, and the old one is asked by prefix and by curl.
lab partition leader
lab wait 4s
lab until leader
lab heal
lab wait 3s
set -- $(lab status | awk '$3 == "leader" {print $1}') $(lab status | awk '$3 == "follower" {print $1}')
lab partition $1,$3
lab wait 5s
lab until leader
ETCDCTL_ENDPOINTS=http://$2:2379 etcdctl put new yes
ETCDCTL_ENDPOINTS=http://$1:2379 etcdctl get --prefix na
curl -s -m 3 http://$1:2379/v3/kv/put -d "{\"key\":\"$(printf old | base64)\",\"value\":\"MQ==\"}"
lab heal
lab wait 6s
