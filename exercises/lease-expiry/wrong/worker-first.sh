# stops at: alive
# worker is written before session has expired.
A=$(etcdctl lease grant 10 | awk '{print $2}')
etcdctl put session open --lease=$A
B=$(etcdctl lease grant 10 | awk '{print $2}')
etcdctl put worker one --lease=$B
etcdctl lease keep-alive $B > /dev/null &
sleep 50
