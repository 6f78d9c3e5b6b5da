# members=3 helpers=true
# Right after the leader is killed, a serializable read succeeds, and etcdctl retries a linearizable one until it
# does.
lab kill m$L
s=$(val $G)
a=$(r e $F get k)
echo "RESULT serializable=$s linearizable=$a"
