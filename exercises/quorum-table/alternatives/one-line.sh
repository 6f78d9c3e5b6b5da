# All typed on a few lines, with a write after each loss, some of them in transactions.
for m in m2 m4 m6; do lab kill $m; lab until leader; printf '\nput edge %s\n\n\n' $m | etcdctl txn; done; lab stop follower; etcdctl --command-timeout=1s put over no; lab start all
until etcdctl --command-timeout=2s endpoint health; do sleep 1; done
sleep 2; for n in 1 2 3 4 5 6 7; do etcdctl put /table/$n $((n - n / 2 - 1)); done
