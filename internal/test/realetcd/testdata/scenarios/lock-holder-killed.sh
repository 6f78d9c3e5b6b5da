# members=3 helpers=true
# etcdctl gives up a lock or an election on SIGTERM. After SIGKILL, SIGHUP or SIGQUIT, its key stays until the lease expires.
keys() { e $L get --prefix --keys-only $1/ | grep -c /; }
etcdctl lock term & term=$!
etcdctl lock kill --ttl 6 & holder=$!
etcdctl elect hup me & elected=$!
timeout -s QUIT 1 etcdctl lock quit >/dev/null 2>&1
timeout -s KILL 1 etcdctl lock kill --ttl 6
kill $term; kill -HUP $elected; kill -9 $holder
wait $holder; status=$?
sleep 1
soon="term=$(keys term) kill=$(keys kill) hup=$(keys hup) quit=$(keys quit)"
sleep 7
echo "RESULT $soon status=$status later=$(keys kill)"
