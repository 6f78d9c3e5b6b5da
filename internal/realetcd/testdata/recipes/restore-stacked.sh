# tls=true
# The restore for three control plane nodes. An isolated m3 is restored too, and joins once it is reachable.
# want healthy, large, isolated: leaders=1 members=3 values=old,old,old bumped=yes stale=compacted replicated=new
e() { local n=$1; shift; ETCDCTL_ENDPOINTS=https://10.0.0.1$n:2379 etcdctl "$@"; }
# ssh controlplane-N COMMAND runs the command here, with the paths of member N.
ssh() { $(echo "${@:2}" | sed "s#/var/lib/etcd#m${1#*-}.etcd#g; s#/root/##"); }
fill
e 1 get k && e 1 snapshot save etcd.db
e 3 put k unwanted
strain
lab kill all
# copy restore-control-planes: CLUSTER=controlplane-1= … done
lab start all
until e 1 endpoint health; do sleep 1; done
repair
echo "RESULT leaders=$(for n in 1 2 3; do leads $n; done | grep -c true) members=$(e 3 member list | grep -c started)"
echo "RESULT values=$(val 1),$(val 2),$(val 3)"
[ $(e 2 endpoint status -w json | jq '.[0].Status.header.revision') -gt 1000000000 ] && echo "RESULT bumped=yes"
echo "RESULT stale=$(e 2 get k --rev 1000 2>&1 | grep -o -m 1 compacted)"
e 1 put k new
echo "RESULT replicated=$(e 3 get k --print-value-only)"
