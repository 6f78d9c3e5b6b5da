# stops at: written
etcdctl put upgraded "not yet"
for m in $(lab status | awk '$3 == "follower" {print $1}') $(lab status | awk '$3 == "leader" {print $1}'); do lab stop $m; lab start $m; lab wait 5s; done
etcdctl get upgraded
