# stops at: unknown
# The retry is guarded, but the first write could still arrive after it.
printf 'create("/payments/1") = "0"\n\nput /payments/1 paid\n\n\n' > pay.txn
OLD=$(lab status | awk '$3 == "leader" {print $1}')
lab partition leader
ETCDCTL_ENDPOINTS=http://10.0.0.1${OLD#m}:2379 etcdctl put /payments/1 paid
lab heal
lab wait 4s
etcdctl get /payments/1
etcdctl txn < pay.txn
