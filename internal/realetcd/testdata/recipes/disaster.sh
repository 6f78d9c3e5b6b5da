# m1 survives, and a client cannot continue from an old revision. An isolated m3 was wrongly taken for lost.
# want healthy, large: value=old put=ok history=failed m3=ok
# want isolated: value=old put=ok history=failed m3=failed
fill; strain
rev=$(e 1 get k -w json | jq .header.revision)
[ $condition = isolated ] && lost=m2 || lost="m2 m3"
lab kill $lost; lab wipe $lost
export ETCDCTL_ENDPOINTS=m1:2379
# copy disaster: snapshot save survivor.db
lab stop m1
# copy disaster: mv m1.etcd … lab start all
settle; lab heal; sleep 5
echo "RESULT value=$(val 2) put=$(r e 1 put k new) history=$(status e 1 get k --rev=$rev) m3=$(status e 3 endpoint health)"
