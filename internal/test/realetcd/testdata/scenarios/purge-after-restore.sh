# members=3 helpers=true
# Without member/snap, a member replays its WAL into an empty database. Restored keys were never in the WAL.
cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
restore() {
  lab kill all; lab wipe all
  for n in 1 2 3; do
    etcdutl snapshot restore b.db --name m$n --initial-cluster $cluster --initial-advertise-peer-urls http://10.0.0.1$n:2380 "$@"
  done
  lab start all; lab until leader
}
keys() { e $1 get /app/ --prefix --keys-only | grep -c .; }
revision() { e $1 get k -w json | jq .header.revision; }
# purge NAME adds the fields that start with NAME. The corruption check is the one that kubeadm enables.
purge() {
  e 1 put /app/later 1; sleep 1
  lab stop m3; rm -r m3.etcd/member/snap; lab start m3 --feature-gates=InitialCorruptCheck=true; sleep 4
  result+=" $1-keys=$(keys 3)/$(keys 1) $1-revision=$(revision 3) $1-health=$(r e 3 endpoint health)"
  result+=" $1-alarms=$(e 1 alarm list | wc -l) $1-hash=$(r e 3 endpoint hashkv --rev $(revision 1))"
}
restart() { lab stop m3; lab start m3; sleep 4; result+=" $1-restarted=$(keys 3)"; }
for i in 1 2 3; do e 1 put /app/$i 1; done
e 1 snapshot save b.db
purge unrestored
restore --bump-revision 1000000000 --mark-compacted; purge bumped; restart bumped
restore; purge plain; restart plain
echo "RESULT$result"
