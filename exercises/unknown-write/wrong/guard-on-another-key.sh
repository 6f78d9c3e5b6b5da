# stops at: unknown
# The comparison names /payment/1, a typo, so it is always true and the write is not guarded.
printf 'create("/payment/1") = "0"\n\nput /payments/1 paid\n\n\n' > pay.txn
L=$(lab status | awk '$3 == "leader" {print $1}')
lab partition $L
ETCDCTL_ENDPOINTS=http://10.0.0.1${L#m}:2379 etcdctl txn < pay.txn
lab heal
sleep 5
etcdctl get /payments/1
etcdctl txn < pay.txn
