title: Recover from a NOSPACE alarm
summary: Free enough space for the cluster to accept writes again, and keep every current value.
lesson: space
minutes: 9
level: 3
cluster: {members: 3}
start: |
  for m in m1 m2 m3; do lab stop $m; lab start $m --quota-backend-bytes=1000000; lab wait 4s; done
  lab load --writes 150 --size 4000 > /dev/null
  lab load --writes 60 --size 4000 > /dev/null 2>&1 || true
  lab load --writes 60 --size 4000 > /dev/null 2>&1 || true
  lab load --writes 60 --size 4000 > /dev/null 2>&1 || true
  sleep 1

steps:
  - id: compacted
    title: Compact the history
    until: compacted >= first.revision
    hints:
      - Old revisions take up the space. `etcdctl endpoint status -w fields` shows the latest revision.
      - "`etcdctl compaction REVISION --physical`"
    explain: >
      The old revisions are discarded. The database file is the same size, but now contains free space.

  - id: defragmented
    title: Defragment the database of each member
    until: all([m.defragmented for m in members])
    holds_until: disarmed # a later compaction resets the count
    points: 2
    hints:
      - "`etcdctl defrag --command-timeout=10m` defragments all configured endpoints, one at a time."
    explain: >
      Defragmentation shrinks the files. It blocks requests to the member, so run it on one member at a time.

  - id: disarmed
    title: Clear all alarms
    until: not alarms and compacted >= first.revision
    points: 2
    hints:
      - "`etcdctl alarm list`, and `etcdctl alarm disarm`."
    explain: >
      The alarm does not clear automatically when space is freed. You must disarm it.

  - id: written
    title: Get a write to `room` acknowledged
    until: succeeded("put", "room") and committed("room") != None
    hold: 1s
    hints:
      - "`etcdctl put room yes`"

never:
  # The default rules reject a re-created key, so this one stays broken too.
  - when: missing("load/") or count([create(k) <= first.revision for k in keys("load/")]) < 150
    say: >-
      A key under `load/` was deleted or changed. If you changed it, write its value back. If you deleted it and have no
      backup, start over.
    costs: 1

par: {commands: 5, unavailable: 1s}

explain: >
  Compact, defragment, and then disarm the alarm. kube-apiserver compacts every five minutes, but does not do the other
  two steps.
