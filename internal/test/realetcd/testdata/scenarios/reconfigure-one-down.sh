# members=3 helpers=true
# While a follower is down, etcd refuses to add a member or remove a live one, but removes the dead one.
f=$(mid $F)
g=$(mid $G)
lab kill m$F
sleep 1
add=$(r e $L member add m4 --peer-urls=http://10.0.0.14:2380)
learner=$(r e $L member add m5 --learner --peer-urls=http://10.0.0.15:2380)
live=$(r e $L member remove $g)
dead=$(r e $L member remove $f)
echo "RESULT add=$add learner=$learner live=$live dead=$dead"
