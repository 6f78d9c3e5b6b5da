# members=3 helpers=true
# Restores with default flags make three clusters of one. Restores with a token each make three that cannot start.
ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
e $L snapshot save s.db
lab kill all; lab wipe all
for i in 1 2 3; do etcdutl snapshot restore s.db --data-dir m$i.etcd; done
lab start all; sleep 4
echo "RESULT leaders=$(leads 1),$(leads 2),$(leads 3) put=$(r e 1 put k new) m2=$(val 2)"
lab kill all; lab wipe all
for i in 1 2 3; do
  etcdutl snapshot restore s.db --name m$i --initial-cluster $ALL --initial-cluster-token t$i \
    --initial-advertise-peer-urls http://10.0.0.1$i:2380
done
lab start all; sleep 4
echo "RESULT tokens=$(r e 1 put k new)"
