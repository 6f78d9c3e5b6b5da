# members=3 helpers=true
# A wiped member that starts while its peers are down founds the cluster again, and counts that as committed. A forced
# start then makes it an empty cluster with the old IDs, and the members that have the data exit as removed.
lab kill all; lab wipe m1
lab start m1; sleep 1; lab stop m1
lab start m1 --force-new-cluster; sleep 4
lab start m2; lab start m3; sleep 4
echo "RESULT value=$(val 1) members=$(e 1 member list | grep -c started) up=$(lab members | grep -c ' up')"
