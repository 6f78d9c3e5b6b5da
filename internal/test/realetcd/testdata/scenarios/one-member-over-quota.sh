# members=3 helpers=true
# A member checks its quota when it applies a write, even one that another member accepted.
lab stop m$F
lab start m$F --quota-backend-bytes=1000
sleep 2
first=$(r e $L put k new)
sleep 1
echo "RESULT first=$first value=$(val $F) alarms=$(e $L alarm list | grep -c NOSPACE) second=$(r e $L put k newer)"
