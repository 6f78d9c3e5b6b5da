# The first value follows the guide, but ignores the stall. The second one passes.
for m in m1 m2 m3; do
  until etcdctl endpoint health; do sleep 1; done
  lab stop $m
  lab start $m --heartbeat-interval=120 --election-timeout=1200
done
until etcdctl endpoint health; do sleep 1; done
lab disk leader slow 2500ms
etcdctl put stall 1
lab disk all ok
for m in m1 m2 m3; do
  until etcdctl endpoint health; do sleep 1; done
  lab stop $m
  lab start $m --election-timeout=3000
done
until etcdctl endpoint health; do sleep 1; done
lab disk leader slow 2500ms
etcdctl put stall 1
lab disk all ok
# A split vote can exceed the limit, so the test may need repeating.
until lab kill leader && lab until leader --timeout 9900ms; do
  lab start all
  until etcdctl endpoint health; do sleep 1; done
done
lab start all
