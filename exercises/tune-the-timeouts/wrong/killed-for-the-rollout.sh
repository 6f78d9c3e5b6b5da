# stops at: rolled-out
for m in $(lab status | awk '$3 == "leader" {print $1}'); do lab kill $m; lab until leader; lab start $m --heartbeat-interval=120 --election-timeout=3600; done
for m in m1 m2 m3; do
  until etcdctl endpoint health; do sleep 1; done
  lab stop $m
  lab start $m --heartbeat-interval=120 --election-timeout=3600
done
until etcdctl endpoint health; do sleep 1; done
