# A member that missed the recovery raises the alarm again.
# want healthy, large: full=failed recovered=ok later=ok
# want isolated: full=failed recovered=ok later=failed repeated=ok
recover() {
  # copy space: REV=$( … compaction
  # copy space: etcdctl defrag --command-timeout
  etcdctl alarm disarm
}
fill
quota=$(($(size $L) + 1000000))
for i in 1 2 3 4 5 6 7 8; do lab load --writes 4 --size 64000; done
lab kill all; lab start all --quota-backend-bytes=$quota
until e 1 get k && e 2 get k && e 3 get k; do sleep 1; done
echo "RESULT full=$(status e 1 put k new)"
strain
[ $condition != isolated ] || export ETCDCTL_ENDPOINTS=m1:2379,m2:2379
recover
echo "RESULT recovered=$(status e 1 put k new)"
lab heal; until e 3 get k; do sleep 1; done; sleep 3
echo "RESULT later=$(status e 3 put k newer)"
export ETCDCTL_ENDPOINTS=m1:2379,m2:2379,m3:2379
if [ $condition = isolated ]; then recover; echo "RESULT repeated=$(status e 3 put k newest)"; fi
