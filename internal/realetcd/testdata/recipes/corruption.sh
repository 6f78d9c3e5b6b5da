# m3 is corrupt, and rebuilds its database.
# want healthy, large, isolated: before=2 after=1 alarms=0 put=ok
hashes() { etcdctl endpoint hashkv --rev=$rev | cut -d, -f2 | sort -u | wc -l; }
fill
# copy corruption: etcdctl put balance 100 … bitrot
settle
# copy corruption: rev=$(etcdctl get balance
echo "RESULT before=$(hashes)"
lab stop m3
# copy corruption: lab stop m1 m2 … lab until
strain
lab stop m3
# copy corruption: cp -r m3.etcd … hashkv
lab heal; lab disk all ok; sleep 12
echo "RESULT after=$(hashes) alarms=$(e 1 alarm list | wc -l) put=$(r e 3 put k new)"
