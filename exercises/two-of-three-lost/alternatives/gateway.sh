# Asked by curl, in a transaction and by prefix; read first, and written to a member that hangs before it was started again.
LIVES=$(lab status | awk '$2 == "up" {print $1}')
curl -s -m 3 http://$LIVES:2379/v3/kv/range -d "{\"key\":\"$(printf name | base64)\",\"serializable\":true}"
curl -s -m 3 http://$LIVES:2379/v3/kv/put -d "{\"key\":\"$(printf alone | base64)\",\"value\":\"$(printf no | base64)\"}"
ETCDCTL_ENDPOINTS=http://$LIVES:2379 etcdctl get na --prefix --consistency=s
lab start all
lab until leader
printf '\nput alone yes\n\n\n' | etcdctl txn
