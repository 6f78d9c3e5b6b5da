# After the election, deletes the old value and writes the new one.
lab kill leader
sleep 5
etcdctl del name
etcdctl put name Jane
etcdctl get name
