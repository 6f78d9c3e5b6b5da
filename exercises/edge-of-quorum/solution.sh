set -- $(lab status | grep -w follower | cut -d' ' -f1)
lab kill $1 $2
etcdctl put edge yes
lab start $1 $2
lab wait 3s
lab kill $3 $4
etcdctl put exchanged yes
lab start all
lab wait 5s
