# stops at: leader-down
# The new member has no machine, so `lab start all` cannot start it.
sleep 6
etcdctl member add m4 --peer-urls http://10.0.0.14:2380
lab start all
