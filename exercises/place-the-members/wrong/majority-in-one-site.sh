# stops at: available
# Three sites, but east has three of five.
add() {
  until etcdctl member add m$1 $2 --peer-urls=http://10.0.0.1$1:2380 > added; do sleep 1; done
  lab start m$1 --initial-cluster=$(grep CLUSTER= added | cut -d'"' -f2) --initial-cluster-state=existing
  sleep 1 # it must have published its name before the next member is added
}
add 4; add 6
