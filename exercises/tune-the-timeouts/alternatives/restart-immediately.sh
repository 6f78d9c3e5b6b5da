# The killed member starts at the instant that the failover ends.
for m in m1 m2 m3; do
  until etcdctl endpoint health; do sleep 1; done
  lab stop $m
  lab start $m --heartbeat-interval=150 --election-timeout=3600
done
until etcdctl endpoint health; do sleep 1; done
lab disk leader slow 2500ms
etcdctl put stall 1
lab disk all ok
until lab kill leader && lab until leader --timeout 9900ms && lab start all; do
  lab start all
  until etcdctl endpoint health; do sleep 1; done
done
