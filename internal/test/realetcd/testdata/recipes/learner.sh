# A learner joins and is promoted.
# want healthy, large, isolated: voters=4 put=ok value=old
fill; strain
sleep 6
export ETCDCTL_ENDPOINTS=m1:2379,m2:2379
# copy grow-and-shrink: member add m5 … member promote
until e 5 get k; do sleep 1; done
echo "RESULT voters=$(e 1 member list | grep -c false) put=$(r e 5 put j new) value=$(val 5)"
