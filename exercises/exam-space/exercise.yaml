title: Recover a cluster that rejects writes
summary: Make a cluster accept writes again after it has reached its quota.
kind: exam
lesson: space
section: recovering-from-nospace
minutes: 6
level: 3
vary:
  key: [/ops/room, /tickets/closed]
  value: [made, again]
  program: [/till/last, /meter/last]
cluster: {members: 3}
start: |
  for m in m1 m2 m3; do lab stop $m; lab start $m --quota-backend-bytes=1000000; lab wait 4s; done
  lab load --writes 150 --size 4000 > /dev/null
  lab load --writes 60 --size 4000 > /dev/null 2>&1 || true
  lab load --writes 60 --size 4000 > /dev/null 2>&1 || true
  lab load --writes 60 --size 4000 > /dev/null 2>&1 || true
  (n=0; while sleep 1; do n=$((n+1)); etcdctl --command-timeout=1s put {{program}} $n; done) > /dev/null 2>&1 &
  sleep 3
any_order: true

steps:
  - id: compacted
    title: The old revisions are compacted
    until: compacted >= first.revision - 10
    points: 2
    explain: >
      Compaction discards the old revisions that take up the space. It preserves the current value of each key.

  - id: defragmented
    title: The database of each member is defragmented
    until: compacted >= first.revision - 10 and all([m.defragmented for m in [m1, m2, m3]])
    final: false # another compaction resets m.defragmented
    points: 3
    credit:
      - when: any([m.defragmented for m in members])
        points: 1
    explain: >
      Compaction frees space inside the database file. Only defragmentation shrinks the file, and it must run on each
      member.

  - id: served
    title: No alarm is active, and writes to `{{program}}` have succeeded for five seconds
    until: leader and not alarms and mod("{{program}}") > first.revision and compacted >= first.revision - 10
    hold: 5s
    points: 2
    credit:
      - when: not alarms
        points: 1
    explain: >
      The alarm does not clear automatically. If you disarm it before you free up space, it is soon raised again.

  - id: written
    title: "`{{key}}` is set to `{{value}}`"
    until: str(committed("{{key}}")).strip() == "{{value}}"
    points: 1

never:
  - when: missing("load/")
    say: A key under `load/` was deleted or changed.
    costs: 3
  - when: quorum_lost
    say: The cluster lost quorum.
    costs: 2

par: {commands: 5, unavailable: 1s}

explain: >
  Compact to the latest revision, defragment every member, disarm the alarm, and then test a write. Common errors are
  disarming first and defragmenting only one member.
