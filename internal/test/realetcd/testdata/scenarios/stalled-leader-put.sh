# members=3 helpers=true
# A leader sends an entry before it syncs it. If its disk hangs, the followers have the entry, and the next leader
# commits it.
# https://github.com/etcd-io/etcd/issues/15247
lab disk leader slow 30s
echo "RESULT put=$(r e $F put k new)"
