# flags="--topology external" want: "msg":"server has already been initialized"
# A member that finds old data says so; this line explains why --initial-cluster is ignored (server/etcdmain/etcd.go). https://github.com/etcd-io/etcd/issues/17558 https://github.com/etcd-io/etcd/issues/11442
sleep 5; ssh etcd-1 'systemctl restart etcd; journalctl -u etcd | grep -i "been initialized"'
