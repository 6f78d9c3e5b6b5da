# members=5 helpers=true
# The leader ignores a membership change while another one is in its log but not applied. That request times out.
sleep 6
a=$(mid $F); b=$(mid $G)
lab disk all slow 400ms
r e $L member remove $a > first &
sleep 0.2
second=$(r e $L member remove $b)
wait
echo "RESULT first=$(cat first) second=$second members=$(e $L member list | wc -l)"
