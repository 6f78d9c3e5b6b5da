# members=3 helpers=true
# A member that lost its log exits when a leader that has seen that log sends it a heartbeat.
lab stop m$L
sleep 3
lab wipe m$L
lab start m$L --initial-cluster-state=existing
sleep 3
echo "RESULT state=$(lab status | awk -v m=m$L '$1 == m {print $2; exit}') panic=$(lab logs m$L -n 200 | grep -m 1 -c tocommit)"
