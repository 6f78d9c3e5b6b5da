# members=3 helpers=true
# A lease that is renewed through a healthy follower survives a leader whose disk hangs: that leader refuses the
# renewal (ensureLeadership), and the follower tries the next one.
# https://github.com/etcd-io/etcd/issues/15247
id=$(e $F lease grant 8 | cut -d' ' -f2)
e $F put k alive --lease $id
e $F lease keep-alive $id >/dev/null &
sleep 2
lab disk leader slow 30s
e $F put x y
sleep 20
echo "RESULT value=$(e $F get k --print-value-only)"
