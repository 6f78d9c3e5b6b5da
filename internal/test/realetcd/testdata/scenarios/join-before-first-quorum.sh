# members=3 helpers=true
# A cluster that has never had a quorum has no version, so a member cannot join it as an existing cluster.
lab kill all; lab wipe all
lab start m1
joined=$(lab start m2 --initial-cluster-state=existing 2>&1 | grep -o -E 'incompatible|cannot fetch|is started')
lab wipe m2; lab start m2; lab until leader; sleep 1
echo "RESULT joined=$joined founded=$(r e 1 put k new)"
