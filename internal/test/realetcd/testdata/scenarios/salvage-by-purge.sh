# members=1 helpers=true
# A restored member without member/snap keeps only later writes. After a kill, a forced start also drops the last one.
e 1 put /app/restored 1; e 1 snapshot save b.db
lab stop m1; lab wipe m1
etcdutl snapshot restore b.db --name m1 --initial-cluster m1=http://10.0.0.11:2380 --initial-advertise-peer-urls http://10.0.0.11:2380
lab start m1; lab until leader; sleep 5
e 1 put /app/later 1; e 1 put /app/last 1; sleep 1
lab kill m1; rm -r m1.etcd/member/snap; cp -r m1.etcd copy
keys() { e 1 get /app/ --prefix --keys-only | grep . | paste -s -d,; }
lab start m1; sleep 3; started=$(keys)
lab kill m1; rm -r m1.etcd; mv copy m1.etcd
lab start m1 --force-new-cluster; sleep 3
echo "RESULT started=$started forced=$(keys)"
