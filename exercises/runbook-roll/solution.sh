leader() { lab status | awk '$3 == "leader" {print $1}'; }
healthy() { until etcdctl endpoint health --cluster; do sleep 1; done; }
healthy
OLD=$(leader)
for m in m1 m2 m3; do
  if [ $m != $OLD ]; then lab stop $m; lab start $m; healthy; sleep 3; fi
done
NEXT=$(etcdctl endpoint status --cluster | awk -F', ' '$9 == "false" {print $2}' | head -n 1)
ETCDCTL_ENDPOINTS=http://10.0.0.1${OLD#m}:2379 etcdctl move-leader $NEXT
sleep 2
lab stop $OLD
lab start $OLD
healthy
sleep 3
lab status
