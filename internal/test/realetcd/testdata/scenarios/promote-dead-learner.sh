# members=3 helpers=true
# A learner cannot be promoted before it starts. Once it has caught up it can, even if it is dead.
e $L member add m4 --learner --peer-urls=http://10.0.0.14:2380 >o
id=$(awk '/^Member/ {print $2}' o)
a=$(r e $L member promote $id)
lab start m4 --initial-cluster=$(grep CLUSTER= o | cut -d'"' -f2) --initial-cluster-state=existing
sleep 4
lab kill m4
sleep 3
echo "RESULT unstarted=$a dead=$(r e $L member promote $id)"
