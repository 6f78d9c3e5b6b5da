# members=3 helpers=true
# Nobody can dial a member whose peer URL has the client port, but it works through the connections that it dials.
sleep 6
cluster=$(e $L member add m4 --peer-urls=http://10.0.0.14:2379 | grep CLUSTER= | cut -d'"' -f2)
lab start m4 --initial-cluster=$cluster --initial-cluster-state=existing --initial-advertise-peer-urls=http://10.0.0.14:2379
sleep 5
echo "RESULT put=$(r e 4 put k new) value=$(val 4)"
