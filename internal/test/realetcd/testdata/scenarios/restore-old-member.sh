# members=3 helpers=true
# Two members are restored with the default token. The third rejoins with its old data, and is healthy although its
# data differs.
e $L snapshot save s.db >/dev/null 2>&1
e $L put k lost
sleep 1
lab kill all
lab wipe m1 m2
for i in 1 2; do
  etcdutl snapshot restore s.db --name m$i --data-dir m$i.etcd --initial-advertise-peer-urls http://10.0.0.1$i:2380 \
    --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 >/dev/null 2>&1
done
lab start m1 m2
lab until leader
for i in $(seq 20); do e 1 put n$i x >/dev/null; done
lab start m3
sleep 5
echo "RESULT m1=$(val 1) m3=$(val 3) health=$(r e 3 endpoint health)"
