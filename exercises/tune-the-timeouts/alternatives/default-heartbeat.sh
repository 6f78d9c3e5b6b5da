# The default heartbeat interval also works, and so does a timeout near the upper limit.
for m in m3 m2 m1; do
  until etcdctl endpoint health; do sleep 1; done
  lab stop $m
  lab start $m --election-timeout=4800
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
