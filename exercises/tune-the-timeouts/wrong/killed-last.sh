# stops at: rolled-out
# The outage comes after every member has been restarted once, while one still has the default timeout.
h() { until etcdctl endpoint health; do sleep 1; done; }
for m in m1 m2; do h; lab stop $m; lab start $m --election-timeout=3600; done
h; lab stop m3; lab start m3; h
lab kill leader; lab until leader; sleep 1; lab start all; h
lab kill leader; lab until leader; sleep 1; lab start all; h
lab stop m3; lab start m3 --election-timeout=3600; h
