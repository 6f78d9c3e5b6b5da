# members=3 helpers=true
# After a lost disk, a new leader lacks a write that a killed member has in its database. That member rejoins without an
# error, and only it serves the write.
lab kill m$G; sleep 1; e $L put k lost; sleep 1; lab kill m$L m$F; rm -rf m$F.etcd
cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
lab start m$G; sleep 1; lab start m$F --initial-cluster=$cluster --initial-cluster-state=existing; sleep 5
put=$(r e $G put other new)
lab start m$L; sleep 3
echo "RESULT put=$put killed=$(val $L) others=$(val $F),$(val $G) later=$(e $L get other --print-value-only)"
