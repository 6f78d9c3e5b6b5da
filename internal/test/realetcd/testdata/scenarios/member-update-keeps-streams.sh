# members=3 helpers=true
# `member update` changes only where the next connection goes. Open streams stay, so all peer URLs can be switched to
# https before the rolling restart.
# https://github.com/coreos/docs/blob/master/etcd/etcd-live-http-to-https-migration.md
lab stop all
lab start all --peer-auto-tls
sleep 7
for n in 1 2 3; do etcdctl member update $(mid $n) --peer-urls https://10.0.0.1$n:2380; sleep 3; done
sleep 5
echo "RESULT put=$(r etcdctl put k new)"
