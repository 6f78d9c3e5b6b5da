# members=1 etcd=3.7
# What etcdctl, etcdutl and the server do differently from 3.6. Tables are compared byte for byte.
sum() { sha256sum | cut -c1-8; }
for i in $(seq 25); do etcdctl put k/$i v$i >/dev/null; done
stream=$(etcdctl get k/ --prefix --stream | sum)
limited=$(etcdctl get k/ --prefix --stream --limit 12 -w json | jq -r '"\(.kvs | length),\(.more),\(.count),\(.header.revision)"')
counted=$(etcdctl get k/ --prefix --stream --count-only -w fields | tail -1 | tr -dc 0-9)
old=$(etcdctl get k/ --prefix --stream --rev 13 --keys-only | grep -c k)
refused=$({ etcdctl get k --stream --order DESCEND; etcdctl get k --stream --min-mod-rev 2; etcdctl get k --stream --rev 99; } 2>&1 | sum)
table=$({ etcdctl member list -w table; etcdctl endpoint hashkv -w table; } | sum)
empty=$(ETCDCTL_ENDPOINTS=10.0.0.11:1 etcdctl endpoint status -w table --command-timeout 100ms 2>/dev/null | sum)
lease=$(etcdctl lease grant 600 | cut -d' ' -f2); etcdctl put leased v --lease $lease
leased() { grep -c '"Lease" : [1-9]'; }
keys=$(etcdctl get leased --keys-only -w fields | leased),$(etcdctl get leased --keys-only --sort-by VALUE -w fields | leased)
txn=$(printf '\nput a b\nget leased --keys-only\nget leased\n\n\n' | etcdctl txn -w fields | leased)
printf 'lease("leased") = "%s"\n\n\n\n' $lease | etcdctl txn &>/dev/null; compare=$?
etcdutl --timeout 200ms defrag --data-dir m1.etcd &>/dev/null; locked=$?
etcdctl member add m2 --learner --peer-urls http://10.0.0.12:2380 -w json --hex > added
hex=$(head -1 added | jq -r '"\(.member.ID | type),\(.member | keys | join(",")),\(.header.member_id)"')
etcdctl user add root:x; etcdctl user grant-role root root; etcdctl auth enable
status=$(etcdctl auth status | sum)
etcdctl get k/1 --stream &>/dev/null; anonymous=$?
echo "RESULT stream=$stream limited=$limited counted=$counted old=$old refused=$refused table=$table empty=$empty"
echo "RESULT keys=$keys txn=$txn compare=$compare locked=$locked hex=$hex status=$status anonymous=$anonymous"
