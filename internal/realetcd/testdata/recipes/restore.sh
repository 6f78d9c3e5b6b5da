# An isolated m3 misses the restore and keeps running with its old data. The new cluster must reject it.
# want healthy, large: value=old put=ok m3=ok
# want isolated: value=old put=ok m3=failed
fill
e 1 get k && e 1 snapshot save backup.db
e 3 put k unwanted
strain
[ $condition = isolated ] && lost="m1 m2" || lost=all
lab kill $lost; lab wipe $lost
# copy backup-and-restore: ALL=m1= … done
lab start $lost
until e 1 endpoint health; do sleep 1; done
for i in $(seq 10); do e 1 put filler $i; done
lab heal; sleep 5
echo "RESULT value=$(val 1) put=$(r e 1 put k new) m3=$(status e 3 endpoint health)"
