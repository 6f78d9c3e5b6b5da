# members=3 helpers=true
# A member that is restored alone, without a new token, exits under the leader that knew its log. Under the next leader it
# applies the whole log on top of the snapshot, and ends at a higher revision.
rev() { e $1 get k --consistency=s -w fields | awk '/"Revision"/ {print $3}'; }
e $L snapshot save s.db; e $L put k new; sleep 1
lab kill m$F; lab wipe m$F
etcdutl snapshot restore s.db --name m$F --data-dir m$F.etcd --initial-advertise-peer-urls http://10.0.0.1$F:2380 \
  --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
lab start m$F; sleep 4
first=$(lab status | awk -v m=m$F '$1 == m {print $2; exit}')
e $L move-leader $(mid $G); sleep 1
lab start m$F; sleep 4
echo "RESULT first=$first health=$(r e $F endpoint health) restored=$(rev $F) other=$(rev $G)"
