# stops at: three
for m in $(lab status | awk '$3 == "follower" {print $1}') $(lab status | awk '$3 == "leader" {print $1}'); do lab kill $m; lab wait 3s; lab start $m; lab wait 4s; done
etcdctl put upgraded yes
