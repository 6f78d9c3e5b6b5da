# members=3 helpers=true
# A forced start of a new member that has received no entry makes an empty cluster, with etcd's default peer URL.
cluster=$(e $L member add m4 --learner --peer-urls=http://10.0.0.14:2380 | grep CLUSTER= | cut -d'"' -f2)
sleep 1; lab kill m2 m3; sleep 3
lab start m4 --initial-cluster=$cluster --initial-cluster-state=existing; sleep 1; lab stop m4
lab start m4 --force-new-cluster; sleep 4
echo "RESULT members=$(e 4 member list | cut -d, -f3,4 | tr -d ' ') value=$(val 4) put=$(r e 4 put k new)"
