# stops at: quick
etcdctl move-leader $(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2}' | head -n 1)
lab wait 1s
lab disk all ok
lab load --writes 200
lab wait 3s
