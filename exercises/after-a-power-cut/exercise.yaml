title: Salvage a cluster after a power cut
summary: No member starts. Find the newest usable data, and rebuild the cluster from it.
lesson: no-member-starts
section: choose-the-best-data
minutes: 15
level: 4
cluster: {members: 3}
vary:
  # The member with the newest database, the one that was down before the power cut, and the one that loses its database.
  roles: [m2 m3 m1, m3 m1 m2, m1 m2 m3, m3 m2 m1, m1 m3 m2, m2 m1 m3]
  damage: [outdated, truncated]
start: |
  set -- {{roles}}
  for i in 1 2 3; do etcdctl put /orders/$i open; done
  export ETCDCTL_ENDPOINTS=$1:2379
  etcdctl get /orders/3
  etcdctl snapshot save backup.db
  etcdctl put /orders/4 open
  sleep 0.2
  lab kill all
  cp $3.etcd/member/snap/db /tmp/outdated.db
  lab start all --snapshot-count=5
  lab until leader
  # The member that falls behind keeps these keys, so it has the most keys and the largest file.
  for i in 1 2 3 4 5 6 7 8; do etcdctl put /sessions/$i "$(seq 1000)"; done
  etcdctl put /orders/5 open
  sleep 0.2
  lab stop $2
  etcdctl del /sessions/ --prefix
  etcdctl put /orders/2 paid
  etcdctl compact $(etcdctl put /orders/6 open -w json | jq .header.revision)
  etcdctl defrag
  etcdctl put /orders/7 open
  # A Raft snapshot follows within 20 seconds.
  [ {{damage}} != outdated ] || sleep 20
fault: |
  set -- {{roles}}
  # The last entry, which a forced start from the WAL alone can lose, is not an order.
  ETCDCTL_ENDPOINTS=$1:2379 etcdctl put /ups on-battery
  sleep 0.5
  lab kill $1 $3
  if [ {{damage}} = outdated ]; then
    sed -i s,/orders/4,/orders/0, $1.etcd/member/wal/*.wal
    truncate -s 0 $2.etcd/member/wal/*.wal
    cp /tmp/outdated.db $3.etcd/member/snap/db
  else
    truncate -s 0 $1.etcd/member/wal/*.wal
    sed -i s,/orders/4,/orders/0, $2.etcd/member/wal/*.wal
    truncate -s 8192 $3.etcd/member/snap/db
  fi
  rm /tmp/outdated.db
  sha256sum m?.etcd/member/wal/*.wal > /tmp/.wal-sums
  lab start all || true
  for m in m1 m2 m3; do
    echo "$m $(etcdutl snapshot status $m.etcd/member/snap/db -w json 2> /dev/null | jq .revision || true)."
  done > /tmp/.revisions

steps:
  - id: copied
    title: Copy all three data directories into `saved/`
    check: |
      for m in m1 m2 m3; do
        wal=$m.etcd/member/wal/0000000000000000-0000000000000000.wal
        for file in $m.etcd/member/snap/db $wal; do
          [ -f $file ] || [ -f saved/$file ] || fail "$file is gone, and is not in saved/. If you have no other copy, start over."
        done
        [ -s saved/$m.etcd/member/snap/db ] || fail "saved/$m.etcd/member/snap/db is missing"
        [ -f saved/$wal ] || fail "saved/$m.etcd has no write-ahead log. If you have no other copy of the original, start over."
        grep -q "$(sha256sum < saved/$wal | cut -d' ' -f1)  $wal" /tmp/.wal-sums ||
          fail "saved/$m.etcd is not what the power cut left on $m. If you have no other copy, start over."
        # Tools such as `etcdutl hashkv` write to a database that they open, so its checksum may differ.
        revision=$(etcdutl snapshot status saved/$m.etcd/member/snap/db -w json 2> /dev/null | jq .revision || true)
        grep -qxF "$m $revision." /tmp/.revisions ||
          fail "The database in saved/$m.etcd is not the one that the power cut left. If you have no other copy, start over."
      done
    hints:
      - "`mkdir saved`, and then `cp -a` each directory into it."
    explain: >
      These directories have the only copy of the newest orders. Now you can try a repair, and start over if it fails.

  - id: salvaged
    title: Get a leader that has every order
    until: leader and not missing("/orders/")
    check: |
      [ -n "$(etcdctl get /orders/7 --print-value-only)" ] || fail "The leader lacks the newest orders"
    points: 3
    hints:
      - "`lab logs m1` shows why a member exits. A member with a damaged write-ahead log may still have a good database."
      - "Run `etcdutl snapshot status -w table` on `backup.db` and on each `member/snap/db`, and compare the revisions."
      - "Remove the damaged directories, and restore the file with the highest revision. It needs `--skip-hash-check`."
    explain: >
      The largest database, with the most keys, belonged to a member that had stopped before the power cut. Only the
      revision shows which data is newest.

  - id: rebuilt
    title: Get three healthy voting members with the same data
    until: >
      len(voters) == 3 and not learners and leader and all([m.healthy for m in voters]) and
      (all([m.hash == leader.hash for m in voters]) or unmet("the members have different data"))
    points: 2
    hints:
      - >-
        Restore the same file for each member, as in [Restore three members](/reference/restore-three-members/). If you
        have a single-member cluster, you can also add the others with `etcdctl member add`.

par: {commands: 12}

explain: >
  Copy first, compare revisions, and restore every member from one file. This cluster was idle, so the newest database
  had every order. On a busy one, the last writes are only in the write-ahead log, and a restore loses them. Before you
  rely on these machines again, find out why their storage lost data that it had reported as synced.
