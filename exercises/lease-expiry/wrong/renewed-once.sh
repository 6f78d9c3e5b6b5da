# stops at: expired
# Renews the lease that must be left to expire.
ID=$(etcdctl lease grant 10 | awk '{print $2}')
etcdctl put session open --lease=$ID
sleep 5; etcdctl lease keep-alive --once $ID
lab wait 15s
