# Discouraged, but it has the same result behind a fence.
for m in m1 m2 m3; do lab firewall $m 2379 drop; lab firewall $m 2380 drop; done
lab stop m4 m5
lab start m{{ahead}} --force-new-cluster
lab until leader
export ETCDCTL_ENDPOINTS=http://10.0.0.1{{ahead}}:2379
etcdctl put /active-site west
lab site east on
sleep 5
for n in 1 2 3; do lab kill m$n; lab wipe m$n; done
for n in 1 2; do
  until etcdctl member add m$n --peer-urls=http://10.0.0.1$n:2380 > added; do sleep 1; done
  lab firewall m$n 2380 accept
  lab start m$n --initial-cluster=$(grep CLUSTER= added | cut -d'"' -f2) --initial-cluster-state=existing
  lab firewall m$n 2379 accept
done
