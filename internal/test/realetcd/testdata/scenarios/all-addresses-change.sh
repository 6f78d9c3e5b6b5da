# members=3 helpers=true
# No update commits after all members have moved. A forced member keeps its old peer URL, so nobody can join it until
# that is updated. A restore needs no old address.
id=$(e 1 member list | grep ' m1,' | cut -d, -f1); sleep 1
lab kill all
for n in 1 2 3; do mv m$n.etcd m$((n + 3)).etcd; done
cp m4.etcd/member/snap/db copy.db
new=m4=http://10.0.0.14:2380,m5=http://10.0.0.15:2380
all=$new,m6=http://10.0.0.16:2380
lab start m4 m5 m6 --initial-cluster $all; sleep 2
update() { r e 4 member update $id --peer-urls http://10.0.0.14:2380 --command-timeout=2s; }
stuck=$(update)
lab kill m4 m5 m6; lab wipe m5 m6
lab start m4 --force-new-cluster; sleep 3
url=$(e 4 member list | cut -d, -f4 | tr -d ' ')
e 4 member add m5 --learner --peer-urls http://10.0.0.15:2380
join() { r lab start m5 --initial-cluster $new --initial-cluster-state existing; }
early=$(join); updated=$(update); late=$(join); sleep 2
forced=$(val 5)
lab kill m4 m5; lab wipe m4 m5
for n in 4 5 6; do
  etcdutl snapshot restore copy.db --skip-hash-check --name m$n --initial-cluster $all \
    --initial-advertise-peer-urls http://10.0.0.1$n:2380 --initial-cluster-token moved >/dev/null 2>&1
done
lab start m4 m5 m6; sleep 3
echo "RESULT stuck=$stuck url=$url early=$early updated=$updated late=$late forced=$forced restored=$(val 6) put=$(r e 6 put k new)"
