# stops at: asked
printf 'create("/payments/1") = "0"\n\nput /payments/1 paid\n\n\n' > pay.txn
lab partition m1 m2 m3
etcdctl txn < pay.txn
lab heal
lab wait 5s
etcdctl put /payments/1 paid
etcdctl get /payments/1
