# members=3 helpers=true
# A leader whose peer port is closed in both directions is replaced, and catches up when the port opens.
lab firewall m$L 2380 drop
sleep 5
a="leads=$(leads $L) put=$(r e $F put k new) value=$(val $L)"
lab firewall m$L 2380 accept
sleep 6
echo "RESULT $a opened=$(val $L)"
