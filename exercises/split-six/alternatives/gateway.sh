# By curl and in a transaction.
lab partition m2,m3,m5
lab wait 9s
curl -s -m 2 http://m2:2379/v3/kv/put -d "{\"key\":\"$(printf during | base64)\",\"value\":\"MQ==\"}"
lab heal
lab until leader
printf '\nput after 1\n\n\n' | etcdctl txn
