# members=1 helpers=true
# etcdutl 3.6 cannot hash a file in which a current key has a lease.
e 1 put leased 1 --lease=$(e 1 lease grant 600 | cut -d' ' -f2); e 1 snapshot save with.db
e 1 put leased 2; e 1 snapshot save without.db
etcdutl hashkv with.db 2> errors; with=$?
etcdutl hashkv without.db; without=$?
echo "RESULT with=$with without=$without panic=$(grep -c '^panic: no lessor to attach lease' errors)"
