# No member is stopped while another is unhealthy.
# want healthy, large: restarted=3 unsafe=0
# want isolated: during=0 restarted=3 unsafe=0
switch() {
  for other in 1 2 3; do e $other --command-timeout=3s get k || echo unsafe >> log; done
  echo restarted >> log
  lab stop m$1; lab start m$1
}
# copy etcd-upgrades: roll() { … }
fill; strain; touch log
export ETCDCTL_ENDPOINTS=m1:2379
roll &
if [ $condition = isolated ]; then sleep 7; echo "RESULT during=$(grep -c restarted log)"; lab heal; fi
wait
echo "RESULT restarted=$(grep -c restarted log) unsafe=$(grep -c unsafe log)"
