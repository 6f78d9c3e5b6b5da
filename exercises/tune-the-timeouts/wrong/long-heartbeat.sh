# stops at: stalled
# 3000 ms with a heartbeat of 600 ms: the last heartbeat can be 600 ms old, so a stall of 2.5 s can cost the leader.
h() { until etcdctl endpoint health; do sleep 1; done; }
for m in m1 m2 m3; do h; lab stop $m; lab start $m --election-timeout 3000 --heartbeat-interval 600; sleep 5; done; h
lab disk leader slow 2500ms; etcdctl put stall 1; lab disk all ok; sleep 5
lab kill leader; lab until leader; lab start all; h
