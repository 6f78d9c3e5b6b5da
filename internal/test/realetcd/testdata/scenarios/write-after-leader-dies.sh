# members=3 helpers=true
# A follower that still believes in a dead leader forwards a write once, and it is lost: the put times out, and
# nothing is stored.
# https://github.com/etcd-io/etcd/issues/5214
lab kill leader
etcdctl put city Oslo
status=$?
sleep 3
echo "RESULT exit=$status stored=$(etcdctl get city | grep -c Oslo)"
