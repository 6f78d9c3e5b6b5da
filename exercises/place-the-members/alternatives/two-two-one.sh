# Five members, with the tiebreaker in south. The loss of east is tested, and the leader is moved to west afterward.
member_id() { etcdctl member list | grep 10.0.0.1$1 | cut -d, -f1; }
add() {
  until etcdctl member add m$1 $2 --peer-urls=http://10.0.0.1$1:2380 > added; do sleep 1; done
  lab start m$1 --initial-cluster=$(grep CLUSTER= added | cut -d'"' -f2) --initial-cluster-state=existing
  sleep 1 # it must have published its name before the next member is added
}
remove() { until etcdctl member remove $(member_id $1); do sleep 1; done; }
etcdctl move-leader $(member_id 1)
export ETCDCTL_ENDPOINTS=http://10.0.0.11:2379
add 4; add 5; add 8; remove 3
lab site east off; sleep 3; lab site east on; sleep 3
export ETCDCTL_ENDPOINTS=m1:2379,m2:2379,m4:2379,m5:2379,m8:2379
etcdctl move-leader $(member_id 4)
