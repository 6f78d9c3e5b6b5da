# members=3 helpers=true
# A watch on all endpoints receives every event once, while each member is killed in turn.
timeout 60 etcdctl watch k >w 2>/dev/null &
p=$!
sleep 1
for i in 1 2 3; do
  lab kill m$i
  lab until leader
  sleep 0.5
  etcdctl put k v$i
  lab start m$i
  sleep 3
done
kill $p
echo "RESULT events=$(grep '^v' w | tr -d '\n')"
