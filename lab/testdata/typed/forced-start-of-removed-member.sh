# flags="--members 3" want: removed all voters
# A removed member cannot found a new cluster: it panics. https://github.com/etcd-io/etcd/issues/13848
sleep 8; etcdctl member remove $(etcdctl member list | awk -F, '/ m3,/ {print $1}'); sleep 5
lab start m3 --force-new-cluster; sleep 30
lab status; lab logs m3 -n 4
