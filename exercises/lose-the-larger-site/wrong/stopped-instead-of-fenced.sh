# stops at: fenced
# No fence: stops the old members in the same line that restores the power.
for i in 4 5; do ETCDCTL_ENDPOINTS=10.0.0.1$i:2379 etcdctl snapshot save m$i.db; done
best=$(for m in m4 m5; do echo $(etcdutl snapshot status $m.db -w json | jq .revision) $m; done | sort -n | tail -1 | cut -d' ' -f2)
lab stop m4 m5; lab wipe m4 m5
C=m4=http://10.0.0.14:2380,m5=http://10.0.0.15:2380
for i in 4 5; do etcdutl snapshot restore $best.db --name m$i --initial-cluster $C --initial-advertise-peer-urls http://10.0.0.1$i:2380 --initial-cluster-token w; done
lab start m4 m5; sleep 4
export ETCDCTL_ENDPOINTS=10.0.0.14:2379
etcdctl put /active-site west
lab site east on; sleep 1; lab kill m1 m2 m3
sleep 10; lab wipe m1
until etcdctl member add m1 --peer-urls http://10.0.0.11:2380 > add; do sleep 2; done
lab start m1 --initial-cluster=$(grep 'CLUSTER=' add | cut -d'"' -f2) --initial-cluster-state=existing
sleep 6
