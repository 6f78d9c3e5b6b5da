# stops at: salvaged
mkdir saved && cp -a m1.etcd m2.etcd m3.etcd saved/
lab wipe all
lab start all
