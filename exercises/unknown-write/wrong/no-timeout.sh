# stops at: unknown
printf 'create("/payments/1") = "0"\n\nput /payments/1 paid\n\n\n' > pay.txn
etcdctl txn < pay.txn
etcdctl get /payments/1
