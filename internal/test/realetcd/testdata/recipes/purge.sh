# If the script succeeds, no member's snapshot has the old value.
# want healthy, large: before=3 first=ok after=0
# want isolated: before=3 first=failed second=ok after=0
# copy secrets-at-rest: cat > purge.sh … done
END
readable() { for n in 1 2 3; do e $n get k && e $n snapshot save s.db && grep -q hunter2 s.db && echo found; done 2>&1 | grep -c ^found; }
fill
for i in 1 2 3 4 5; do etcdctl put secret$i hunter2; done
for i in 1 2 3 4 5; do etcdctl put secret$i encrypted; done
echo "RESULT before=$(readable)"
strain
echo "RESULT first=$(ETCDCTL_ENDPOINTS=m1:2379 status bash purge.sh)"
repair
[ $condition != isolated ] || echo "RESULT second=$(status bash purge.sh)"
echo "RESULT after=$(readable)"
