# stops at: stalled
# etcd rounds this timeout down to 2500 ms.
for m in m1 m2 m3; do
  until etcdctl endpoint health; do sleep 1; done
  lab stop $m
  lab start $m --heartbeat-interval=500 --election-timeout=2990
done
until etcdctl endpoint health; do sleep 1; done
lab disk leader slow 2500ms
etcdctl put stall 1
lab disk all ok
