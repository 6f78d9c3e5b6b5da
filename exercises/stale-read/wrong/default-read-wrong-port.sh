# stops at: refused
# The linearizable read goes to the peer port, so it fails for another reason.
unset ETCDCTL_ENDPOINTS
lab partition m3
sleep 6
etcdctl --endpoints 10.0.0.11:2379 put /stock/{{item}} 9
etcdctl --endpoints 10.0.0.13:2379 get /stock/{{item}} --consistency=s
etcdctl --endpoints 10.0.0.13:2380 get /stock/{{item}}
lab heal
sleep 10
