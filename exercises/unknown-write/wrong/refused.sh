# stops at: unknown
printf 'create("/payments/1") = "0"\n\nput /payments/1 paid\n\n\n' > pay.txn
lab kill all
timeout 5 etcdctl txn < pay.txn
lab start all
lab until leader
etcdctl get /payments/1
etcdctl txn < pay.txn
