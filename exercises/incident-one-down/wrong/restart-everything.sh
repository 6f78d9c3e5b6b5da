# stops at: named
GUESS=$(lab status | awk '$3 == "leader" {print $1}')
lab stop all
lab start all
lab wait 5s
etcdctl put /incident $GUESS
