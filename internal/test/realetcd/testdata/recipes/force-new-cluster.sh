# m1 continues alone, and the cluster grows back. An isolated m3 is switched off and wiped like the lost m2.
# want healthy, large, isolated: alone=1 members=3 value=old put=ok
fill; strain
export ETCDCTL_ENDPOINTS=m1:2379
lab kill m2 m3
# copy disaster: lab wipe m2 m3 … lab until leader
settle; lab heal
echo "RESULT alone=$(e 1 member list | wc -l)"
# copy disaster: etcdctl member add m2 … etcdctl endpoint health
echo "RESULT members=$(e 1 member list | wc -l) value=$(val 3) put=$(r e 3 put k new)"
