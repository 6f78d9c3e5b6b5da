# members=3 helpers=true
# A follower whose peer port is closed only inbound still receives over the streams that it opened, but what it sends
# stalls. It keeps its leader, and writes through it time out.
lab firewall m$F 2380 drop --inbound
sleep 4
a=$(r e $F put j 1)
b=$(r e $L put k new)
sleep 1
echo "RESULT follower=$a leader=$b noleader=$(e $F endpoint status | grep -c 'no leader')"
