# members=3 helpers=true
# Members that are restored from different snapshots form one healthy cluster, and keep their different data.
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
for i in 1 2 3; do e $L put k v$i; e $L snapshot save s$i.db; done
lab kill all; lab wipe all
for i in 1 2 3; do
  etcdutl snapshot restore s$i.db --name m$i --initial-cluster $ALL --initial-cluster-token new \
    --initial-advertise-peer-urls http://10.0.0.1$i:2380 --bump-revision 1000000000 --mark-compacted
done
lab start all --feature-gates=InitialCorruptCheck=true
lab until leader; sleep 2
echo "RESULT health=$(r etcdctl endpoint health) put=$(r e 1 put other x) values=$(val 1),$(val 2),$(val 3)"
