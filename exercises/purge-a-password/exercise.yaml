title: Remove a password from new backups
summary: Remove a key's old value from the database, so that new snapshots do not contain it.
lesson: secrets-at-rest
minutes: 5
level: 2
cluster: {members: 3}
start: |
  etcdctl put /secrets/db hunter2
  etcdctl put /secrets/db enc:v1:Zm9yZ290dGVu

steps:
  - id: compacted
    title: Compact the revision with the password
    until: compacted >= first.revision
    hints:
      - "`etcdctl get /secrets/db --rev 2` still shows it."
      - "`etcdctl compaction --physical $(etcdctl get /secrets/db -w json | jq .header.revision)`"
    explain: >
      Clients can no longer read the old value, but its bytes remain in a free page of each member's database file.

  - id: defragmented
    title: Defragment every member after the compaction
    until: all([m.defragmented > 0 for m in members])
    holds_until: saved
    points: 2
    hints:
      - Each member has its own file, and only defragmentation rewrites it.
      - "`etcdctl defrag --cluster --command-timeout=10m`"
    explain: >
      A snapshot is a copy of one member's file, with its free pages. The next backup may come from any member.

  - id: saved
    title: Save a current snapshot without the password in `clean.db`
    until: saved("clean.db") and saved("clean.db").rev >= first.revision
    check: |
      if grep -q hunter2 ~/clean.db; then fail "clean.db contains the password"; fi
      for m in m1 m2 m3; do
        if grep -qs hunter2 ~/$m.etcd/member/snap/db; then fail "The database of $m contains the password, so its next backup would too"; fi
      done
    hints:
      - "`ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save clean.db`"
    explain: >
      `grep -c hunter2 clean.db` confirms it. `etcdctl get` cannot, because it does not read free pages.

par: {commands: 4}

explain: >
  Do this after you encrypt Kubernetes Secrets. Old backups and etcd's write-ahead log still contain the password, so
  change it as well.
