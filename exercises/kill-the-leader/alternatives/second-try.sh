# The first pause is too short for an election, and the next attempt comes much later.
lab pause leader
sleep 0.2
lab resume all
sleep 15
lab kill leader
sleep 5
etcdctl put name Jane
