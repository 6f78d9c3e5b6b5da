# stops at: one
for m in $(lab status | awk '$3 == "follower" {print $1}') $(lab status | awk '$3 == "leader" {print $1}'); do lab stop $m; lab start $m; done
sleep 6
etcdctl put upgraded 1
