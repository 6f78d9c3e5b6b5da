# members=3 helpers=true
# If packets are dropped, an unacknowledged renewal ends the connection after --keepalive-timeout, without a ping.
export ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379,http://10.0.0.1$G:2379
for i in 1 2 3 4 5 6; do
  id=$(etcdctl lease grant 14 | cut -d' ' -f2)
  etcdctl put held/$i x --lease=$id >/dev/null
  etcdctl lease keep-alive $id >/dev/null 2>&1 &
done
sleep 1
lab firewall m$F 2379 drop
sleep 16
echo "RESULT held=$(e $G get held/ --prefix --keys-only | grep -c held)"
