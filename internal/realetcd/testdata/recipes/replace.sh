# m4 replaces m3, which is dead or isolated.
# want healthy, large, isolated: members=3 value=old health=ok
fill; strain
[ $condition = isolated ] || lab kill m3
sleep 6
export ETCDCTL_ENDPOINTS=m1:2379,m2:2379
# copy replace-a-member: etcdctl member remove
# copy replace-a-member: tee m4.txt
# copy replace-a-member: grep ETCD_ m4.txt … etcdctl member list
echo "RESULT members=$(e 1 member list | wc -l) value=$(val 4) health=$(status e 1 endpoint health --cluster)"
