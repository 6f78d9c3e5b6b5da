# members=3 helpers=true
# A purged member rebuilds its database from a complete WAL. After a kill, that does not show the last commit.
e 1 put k second; sleep 0.5; e 1 put k last; sleep 1
lab kill all
rm -r m1.etcd/member/snap
lab start m1 --force-new-cluster
sleep 3
echo "RESULT value=$(val 1)"
