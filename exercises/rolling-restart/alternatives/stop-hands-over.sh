# A member that is stopped hands over by itself. Written by a transaction.
for m in $(lab status | awk '$3 == "follower" {print $1}') $(lab status | awk '$3 == "leader" {print $1}'); do lab stop $m; lab start $m; until etcdctl endpoint health > /dev/null 2>&1; do sleep 1; done; sleep 3; done
printf '\nput upgraded yes\n\n\n' | etcdctl txn
