# members=3 helpers=true
# `member add` prints an unstarted member without a name, and the next new member accepts that line.
e $L member add m4 --learner --peer-urls=http://10.0.0.14:2380
cluster=$(e $L member add m5 --peer-urls=http://10.0.0.15:2380 | grep CLUSTER= | cut -d'"' -f2)
lab start m5 --initial-cluster=$cluster --initial-cluster-state=existing; sleep 5
echo "RESULT value=$(val 5)"
