kind: incident
title: The database was not defragmented after a large deletion
lesson: space
section: recovering-from-nospace
minutes: 8
level: 1
incident:
  category: quota
  symptom: etcdDatabaseQuotaLowSpace
  reboot: "{{host}}"
  source:
    title: "kube-prometheus runbooks: etcdBackendQuotaLowSpace"
    url: https://runbooks.prometheus-operator.dev/runbooks/etcd/etcdbackendquotalowspace/
  summary: >-
    A large import was deleted and compacted, but its free pages kept the database files close to the quota.

start: |
  set_quota 4194304 {{hosts}}
  changelog "Capacity review: the etcd quota of 4 MiB is enough for this small cluster"
fault: |
  changelog "Shop: tested the catalog import and cleaned up afterwards"
  size() { etcdctl endpoint status -w json | jq '[.[].Status.dbSize] | max'; }
  # Approach the quota in shrinking steps, so that no write exceeds it.
  for i in $(seq 30); do
    room=$((4194304 - $(size)))
    [ $room -gt 160000 ] || break
    head -c $((room / 3 + 30000)) /dev/zero | etcdctl put /import/$i
  done
  etcdctl del --prefix /import/
  etcdctl compact --physical $(etcdctl get / -w json | jq .header.revision)

steps:
  - id: repair
    title: Every database is well below its quota
    check: |
      full=$(etcdctl endpoint status --cluster -w json |
        jq '[.[].Status | select(.dbSizeQuota > 0 and .dbSize > 0.8 * .dbSizeQuota)] | length')
      expect "Members that use more than 80% of their quota" 0 "$full"
    hints:
      - >-
        Run `etcdctl endpoint status -w table`, and compare `DB SIZE`, `IN USE` and `QUOTA` for each member. Check
        `etcdctl alarm list` too.
      - >-
        `IN USE` is a small part of `DB SIZE`. The quota applies to the size of the file, and compaction does not
        shrink the file.
      - >-
        Every member needs `etcdctl defrag --command-timeout=10m`, and an alarm stays active until you disarm it. Follow
        [Defragment and clear a quota](/reference/defragment/).

explain: >
  `DB SIZE` was close to the quota on every member, but `IN USE` was small. Deleting keys and compacting their history
  frees pages inside the file, and only defragmentation shrinks it. If `IN USE` is also high, find the data first.
  Defragmentation blocks a member and is not replicated, so run it on each member in turn. The quota here is scaled
  down from the default of 2 GiB.
