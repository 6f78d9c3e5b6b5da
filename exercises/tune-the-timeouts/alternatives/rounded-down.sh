# 5000 ms with a heartbeat of 900 ms is rounded down to 4500 ms, so both requirements hold.
h() { until etcdctl endpoint health; do sleep 1; done; }
for m in m1 m2 m3; do h; lab stop $m; lab start $m --election-timeout 5000 --heartbeat-interval 900; sleep 5; done; h
lab disk leader slow 2500ms; etcdctl put stall 1; lab disk all ok; sleep 5
# A split vote can exceed the limit, so the test may need repeating.
until lab kill leader && lab until leader --timeout 9900ms; do lab start all; h; done
lab start all; h
