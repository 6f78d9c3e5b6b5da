# members=3 helpers=true
# A follower whose peer port is closed inbound gives up its stalled stream after more than a minute, and then sends over
# connections that it dials.
lab firewall m$F 2380 drop --inbound
sleep 55
a=$(r e $F put j 1)
sleep 45
echo "RESULT at-55s=$a at-105s=$(r e $F put j 2)"
