# stops at: several
etcdctl --endpoints http://10.0.0.11:2379 put /try x
lab start m1; sleep 5; lab stop m1
etcdctl --endpoints http://10.0.0.12:2379 put /try x
