# stops at: named
lab disk all ok
lab load --writes 60
etcdctl put /incident $(lab status | awk '$3 == "follower" {print $1}' | head -n 1)
