# flags="--members 3" want: ^Member +[0-9a-f]+ removed from cluster
# The cluster that a simulation starts with has been connected for longer than etcd's health interval of five seconds.
# A removed member closes its connections as it exits, so send no request to m3.
export ETCDCTL_ENDPOINTS=http://10.0.0.11:2379
etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1)
lab stop m1 m2; lab start m1 m2; lab until leader; etcdctl member remove $(etcdctl member list | grep m2 | cut -d, -f1)
# want: ^Error: etcdserver: unhealthy cluster
curl -s 10.0.0.11:2379/v3/cluster/member/add -d '{"peerURLs":["http://10.0.0.14:2380"],"isLearner":true}'
# want: ^\{"code":14,"message":"etcdserver: unhealthy cluster"\}
