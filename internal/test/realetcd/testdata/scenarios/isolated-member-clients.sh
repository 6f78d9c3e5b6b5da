# members=3 helpers=true
# What clients of an isolated follower see: a watch is silent unless it requires a leader, a serializable read is stale,
# and a lease expires although its holder keeps sending renewals.
id=$(e $L lease grant 4 | cut -d' ' -f2)
e $L put held yes --lease=$id
url=http://10.0.0.1$F:2379/v3
leader='Grpc-Metadata-Hasleader: true'
follow() { curl -sN -m 10 $url/watch -d '{"create_request":{"key":"aw=="}}' "$@"; }
(follow >plain; echo $? >plain.exit) &
(follow -H "$leader" >strict) &
(ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379 timeout 10 etcdctl lease keep-alive $id >/dev/null 2>&1) &
sleep 1
lab partition m$F
e $L put k new
wait
plain="exit=$(cat plain.exit) lines=$(grep -c . plain)"
strict="ended=$(grep -c 'no leader' strict) again=$(follow -H "$leader" | grep -c 'no leader')"
put=$(curl -s -m 2 -H "$leader" $url/kv/put -d '{"key":"aw=="}' | grep -c 'no leader')
echo "RESULT $plain $strict refused=$put stale=$(val $F) status=$(r e $F endpoint status) held=$(e $L get held | grep -c yes)"
