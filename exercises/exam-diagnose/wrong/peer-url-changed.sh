# stops at: well
# Replaces the fault that the start left with another one on the same member.
etcdctl endpoint health
CUT=$(etcdctl endpoint health 2>&1 | grep 'is unhealthy' | grep -o '10.0.0.1[1-5]' | tail -c 2)
for i in 1 2 3 4 5; do
  FAST=$(curl -s http://m$i:2379/metrics | awk '/^etcd_disk_wal_fsync_duration_seconds_bucket\{le="0.256"/ {print $2}')
  ALL=$(curl -s http://m$i:2379/metrics | awk '/^etcd_disk_wal_fsync_duration_seconds_count/ {print $2}')
  if [ "$FAST" != "$ALL" ]; then SLOW=$i; fi
done
export ETCDCTL_ENDPOINTS=http://10.0.0.13:2379
etcdctl put {{folder}}/cut m$CUT
etcdctl put {{folder}}/slow m$SLOW
etcdctl member update $(etcdctl member list | awk -F', ' -v name=m$CUT '$3 == name {print $1}') --peer-urls=http://10.0.0.1$CUT:2390
lab firewall m$CUT 2380 accept
lab disk m$SLOW ok
lab wait 6s
etcdctl endpoint health --cluster
