# members=3 helpers=true
# Without a new token, a restored member joins two that started empty. All are healthy, but only one has the data.
e $L snapshot save s.db
lab kill all; lab wipe all
lab start m2 m3; lab until leader
etcdutl snapshot restore s.db --name m1 --data-dir m1.etcd --initial-advertise-peer-urls http://10.0.0.11:2380 \
  --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
lab start m1; sleep 4
echo "RESULT health=$(r e 1 endpoint health) m1=$(val 1) m2=$(val 2)"
