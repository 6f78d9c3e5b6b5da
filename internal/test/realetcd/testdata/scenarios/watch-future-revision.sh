# members=3 helpers=true
# A watch from a future revision reports no error, and skips the changes before that revision.
rev=$(etcdctl get k -w json | jq .header.revision)
timeout 3 etcdctl watch k --rev $((rev + 1)) > next.out &
timeout 3 etcdctl watch k --rev $((rev + 3)) > future.out &
timeout 3 etcdctl watch k --rev $((rev + 99)) > never.out 2>&1 &
sleep 1
for value in v1 v2 v3 v4; do etcdctl put k $value >/dev/null; done
wait
values() { grep '^v' $1 | tr -d '\n'; }
echo "RESULT next=$(values next.out) future=$(values future.out) never=$(wc -c < never.out)"
