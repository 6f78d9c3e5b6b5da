# stops at: available
# Two members in east, and two in west.
member_id() { etcdctl member list | grep 10.0.0.1$1 | cut -d, -f1; }
add() {
  until etcdctl member add m$1 $2 --peer-urls=http://10.0.0.1$1:2380 > added; do sleep 1; done
  lab start m$1 --initial-cluster=$(grep CLUSTER= added | cut -d'"' -f2) --initial-cluster-state=existing
  sleep 1 # it must have published its name before the next member is added
}
remove() { until etcdctl member remove $(member_id $1); do sleep 1; done; }
etcdctl move-leader $(member_id 1)
export ETCDCTL_ENDPOINTS=http://10.0.0.11:2379
add 4; add 5; remove 3
