# members=3 helpers=true
# Streams leave a frozen member after 16 seconds of silence: gRPC pings after 10, and etcdctl then waits 6.
export ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379,http://10.0.0.1$G:2379
for i in 1 2 3 4 5 6; do
  id=$(etcdctl lease grant 22 | cut -d' ' -f2)
  etcdctl put held/$i x --lease=$id >/dev/null
  etcdctl lease keep-alive $id >/dev/null 2>&1 &
done
for i in 1 2 3 4 5 6 7 8 9; do etcdctl watch k >watched$i 2>/dev/null & done
moved() { [ $(cat watched? | grep -c new) = 9 ] && echo all || echo not-all; }
sleep 1
e $G put k last >/dev/null
sleep 0.5
lab pause m$F
e $G put k new >/dev/null
sleep 13
early=$(moved)
sleep 5
late=$(moved)
sleep 5
echo "RESULT early=$early late=$late held=$(e $G get held/ --prefix --keys-only | grep -c held)"
