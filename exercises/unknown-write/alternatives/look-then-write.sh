# Passes because this first write was discarded. One that arrived after the read would have paid twice.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
lab partition leader
ETCDCTL_ENDPOINTS=http://10.0.0.1${OLD#m}:2379 etcdctl put /payments/1 paid
lab heal
lab wait 6s
if [ -z "$(etcdctl get /payments/1)" ]; then etcdctl put /payments/1 paid; fi
lab wait 2s
