# stops at: well
h() { until etcdctl endpoint health --cluster; do sleep 1; done; }
OLD=$(lab status | awk '$3 == "leader" {print $1}')
for m in $(lab status | awk '$3 == "follower" {print $1}'); do h; lab stop $m; lab start $m; h; sleep 3; done
lab stop $OLD
lab start $OLD
h
lab partition $OLD
sleep 10
