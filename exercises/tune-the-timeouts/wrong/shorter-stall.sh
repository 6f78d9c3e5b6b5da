# stops at: stalled
for m in m1 m2 m3; do
  until etcdctl endpoint health; do sleep 1; done
  lab stop $m
  lab start $m --heartbeat-interval=120 --election-timeout=3600
done
until etcdctl endpoint health; do sleep 1; done
lab disk leader slow 100ms
etcdctl put stall 1
lab disk all ok
