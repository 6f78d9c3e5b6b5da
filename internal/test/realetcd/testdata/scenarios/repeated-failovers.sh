# members=3 helpers=true
# The first follower whose timer expires wins, 1 to 2 s after the last heartbeat. A split vote may add a rare longer
# election.
slow=0
for i in $(seq 24); do
  lab kill leader
  t=$(ms)
  lab until leader
  slow=$((slow + ($(ms) - t > 2100)))
  lab start all
  sleep 4.$i
done
echo "RESULT at-most-2-of-24-over-2100ms=$((slow <= 2))"
