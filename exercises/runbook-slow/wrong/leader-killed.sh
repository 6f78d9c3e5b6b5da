# stops at: named
# Starts by killing the leader, so the others wait for an election timeout.
lab kill leader
sleep 10
