# members=3 helpers=true
# After a kill under load, the WAL has acknowledged writes that the database file lacks.
lab load --writes 100000 --clients 2 >/dev/null 2>&1 &
sleep 1.05
lab kill all
kill %1
saved=$(for n in 1 2 3; do etcdutl snapshot status m$n.etcd/member/snap/db -w json | jq .revision; done | sort -n | tail -n 1)
lab start all
lab until leader
now=$(etcdctl get k -w json | jq .header.revision)
echo "RESULT behind=$((now > saved))"
