# members=3 helpers=true
# Two seconds after a follower is isolated, the leader still counts it as connected. It accepts a new voter, and loses
# its quorum.
lab partition m$F
sleep 2
a=$(r e $L member add m4 --peer-urls=http://10.0.0.14:2380)
sleep 1
echo "RESULT add=$a put=$(r e $L put k new)"
