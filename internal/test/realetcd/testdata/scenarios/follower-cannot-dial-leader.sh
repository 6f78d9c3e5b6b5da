# members=3 helpers=true
# Midway through a switch to https, a follower cannot dial the leader. It still serves writes and reads, over the
# stream that the leader opened.
# https://github.com/coreos/docs/blob/master/etcd/etcd-live-http-to-https-migration.md
lab stop all
lab start all --peer-auto-tls
sleep 7
L=$(lab status | awk '$3 == "leader" {print substr($1, 2)}')
F=$((L % 3 + 1))
e $L member update $(mid $L) --peer-urls https://10.0.0.1$L:2380
sleep 2
lab kill m$F
lab start m$F
sleep 8
echo "RESULT put=$(r e $F put k new) get=$(r e $F get k)"
