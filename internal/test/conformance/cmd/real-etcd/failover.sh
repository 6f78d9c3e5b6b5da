# members=3 helpers=true
# The time from the leader's death until one follower names a new leader. Both sides are polled by the same commands.
leader() { curl -s -m 1 http://10.0.0.1$F:2379/v3/maintenance/status -d '{}' | grep -o '"leader":"[1-9][0-9]*"'; }
old=$(leader)
sleep 0.$((RANDOM % 900 + 100))
lab kill m$L; t=$(ms); until new=$(leader) && [ $new != $old ]; do sleep 0.02; done; echo "RESULT $(($(ms) - t))ms"
