# Leadership had moved before; both writes are transactions.
lab partition leader
lab wait 4s
lab until leader
lab heal
lab until leader
set -- $(lab status | awk '$3 == "leader" {print $1}') $(lab status | awk '$3 == "follower" {print $1}')
lab partition $1; printf '\nput ghost 1\n\n\n' | ETCDCTL_ENDPOINTS=http://$1:2379 etcdctl txn
lab until leader
printf '\nput real 1\n\n\n' | ETCDCTL_ENDPOINTS=http://$2:2379,http://$3:2379 etcdctl txn; lab heal
lab wait 5s
