# Leadership had moved before; the write is a transaction.
lab partition leader
lab wait 4s
lab until leader
lab heal
lab wait 3s
set -- $(lab status | awk '$3 == "leader" {print $1}') $(lab status | awk '$3 == "follower" {print $1}')
lab cut $2 $1 --one-way
lab cut $3 $1 --one-way
lab wait 8s
printf '\nput heard yes\n\n\n' | ETCDCTL_ENDPOINTS=http://$2:2379,http://$3:2379 etcdctl txn
lab heal
lab wait 5s
