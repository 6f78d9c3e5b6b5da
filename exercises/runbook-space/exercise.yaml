title: "Runbook: recover from a NOSPACE alarm"
summary: Write a script that finds the application that filled the database, and frees the space.
kind: runbook
lesson: space
minutes: 20
level: 4
cluster: {members: 3}
start: |
  for m in m1 m2 m3; do lab stop $m; lab start $m --quota-backend-bytes=400000; sleep 3; done
  LEADER=$(lab status | awk '$3 == "leader" {print $1}')
  NEXT=m$((1 + RANDOM % 3))
  [ $NEXT = $LEADER ] || ETCDCTL_ENDPOINTS=http://10.0.0.1${LEADER#m}:2379 etcdctl move-leader $(etcdctl member list | awk -F', ' -v m=$NEXT '$3 == m {print $1}')
  sleep 2
  for app in cart mail maps news; do for i in 1 2 3 4 5; do etcdctl put /apps/$app/data/$i $app-$i; etcdctl put /apps/$app/reports/$i quiet; done; done
  (n=0; while sleep 0.5; do n=$((n+1)); etcdctl --command-timeout=3s put /clients/counter $n; etcdctl --command-timeout=3s get /clients/counter; done) > /dev/null 2>&1 &
  WILD=$(echo cart mail maps news | cut -d ' ' -f $((1 + RANDOM % 4)))
  SAME=$((RANDOM % 2))
  BIG=$(printf 'x%.0s' $(seq 500)); BIG=$BIG$BIG$BIG$BIG$BIG$BIG$BIG$BIG
  n=0
  while etcdctl put /apps/$WILD/reports/$([ $SAME = 1 ] && echo $((1 + n % 5)) || echo 2026-$n) $BIG; do n=$((n+1)); done
  sleep 3
allow:
  change: [/clients/counter]
  delete: ["/apps/*/reports/*"]

steps:
  - id: compacted
    title: Any extra reports are deleted, and the history is compacted up to the latest revision
    until: >
      compacted >= revision and all([len(keys("/apps/" + a + "/reports/")) <= 5 for a in
      ["cart", "mail", "maps", "news"]])
    holds_until: defragmented
    hints:
      - >-
        The revision depends on the seed. Read it from `etcdctl endpoint status -w fields` or from the response to any
        `get`.
      - >-
        Compaction does not remove keys that still exist, so delete the extra reports first. Deletions are accepted
        while the alarm is active.
    explain: >
      Every member has permanently discarded the values that were overwritten or deleted up to that revision.

  - id: defragmented
    title: Each member is defragmented, the leader last
    until: all([called("Defragment", m) >= 1 for m in members]) and called("Compact") >= 1
    points: 2
    hints:
      - >-
        `etcdctl defrag --command-timeout=10m` processes endpoints in the order that you list them. List the leader last, or run the command
        once per member.
      - The IS LEADER column of `etcdctl endpoint status` identifies the leader. Look it up on every run.
    explain: >
      Defragmentation blocks requests to the member. Run it on one follower at a time, and on the leader last.

  - id: works
    title: No alarm is active, and writes have succeeded for ten seconds
    until: not alarms and leader and acked_count > first.acked and all([called("Defragment", m) >= 1 for m in members])
    hold: 10s
    points: 3
    hints:
      - >-
        Run `etcdctl alarm disarm`, wait, and check `etcdctl alarm list`. If the alarm returns, the database is still
        too large.
      - >-
        Count the writes of each application: `etcdctl get /apps/ --prefix -w fields` prints `"Key"` and `"Version"` of
        each key.

never:
  - when: any([missing("/apps/" + a + "/data/") for a in ["cart", "mail", "maps", "news"]])
    say: A key under an application's `data/` was deleted or changed.
    fatal: true
  - when: >
      any([missing("/apps/" + a + "/reports/") and was("/apps/" + a + "/reports/1") == "quiet" and was("/apps/" + a +
      "/reports/2026-0") == None for a in ["cart", "mail", "maps", "news"]])
    say: Reports of an application that was not at fault were deleted or changed.
    fatal: true
  - when: called("Defragment") >= 1 and called("Compact") == 0
    say: A member was defragmented before compaction had freed any space.
    fatal: true
  - when: >
      leader and leader == first.leader and called("Defragment", leader) >= 1 and
      any([called("Defragment", m) == 0 for m in members])
    say: The leader was defragmented before a follower.
    fatal: true
  - when: quorum_lost or any([not m.up or m.starts > 0 for m in [m1, m2, m3]])
    say: A member was stopped, or the cluster lost quorum. Freeing space does not require a restart.
    fatal: true
  - when: not alarms and any([called("Defragment", m) == 0 for m in members])
    say: The alarm was disarmed before every member had been defragmented.
    fatal: true

par: {commands: 12, unavailable: 500ms}

explain: >
  Delete, compact, defragment, and then disarm the alarm. Writes fail until the last step. If you disarm the alarm
  without freeing space, it returns.
