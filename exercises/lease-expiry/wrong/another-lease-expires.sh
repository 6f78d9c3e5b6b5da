# stops at: expired
# The lease that expires is not the one with the key.
etcdctl lease grant 10
ID=$(etcdctl lease grant 10 | awk '{print $2}')
etcdctl put session open --lease=$ID
etcdctl lease revoke $ID
lab wait 15s
