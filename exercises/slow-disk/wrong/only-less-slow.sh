# stops at: well
# Lowers the delay to 30 ms instead of repairing the disk.
OLD=$(lab status | awk '$3 == "leader" {print $1}')
etcdctl move-leader $(etcdctl endpoint status | awk -F', ' '$9 == "false" {print $2}' | tail -n 1)
sleep 2
lab load --writes 150
lab disk $OLD slow 30ms
sleep 4
