title: "Runbook: replace a member with a failing disk"
summary: Write a script that finds the member with a failing disk and replaces it.
kind: runbook
lesson: slow-disks
minutes: 20
level: 4
cluster: {members: 3, machines: 4}
start: |
  (n=0; while sleep 0.4; do n=$((n+1)); etcdctl put /clients/counter $n; done) > /dev/null 2>&1 &
  (while sleep 0.7; do etcdctl get /clients/counter; done) > /dev/null 2>&1 &
  sleep 4
fault: |
  SICK=$((RANDOM % 3))
  set -- $(lab status | awk '$3 == "leader" {print $1}') $(lab status | awk '$3 == "follower" {print $1}')
  [ $SICK = 1 ] && set -- $2 $1 $3
  [ $SICK = 2 ] && set -- $3 $1 $2
  lab disk $1 slow $((300 + RANDOM % 500))ms
  [ $((RANDOM % 2)) = 0 ] && set -- $1 $3
  lab disk $2 slow $((10 + RANDOM % 20))ms
  sleep 12
allow:
  change: [/clients/counter]

steps:
  - id: named
    title: "`/runbook/slow` names the member with the failing disk"
    until: str(committed("/runbook/slow")).strip() in [m.name for m in machines if m.fsync_ms > 100]
    hints:
      - >-
        Each member counts its fsyncs: `curl -s http://m1:2379/metrics | grep wal_fsync`. `_sum` divided by `_count` is
        the average, in seconds.
      - A second disk is slightly slow. Choose the member with the highest average.
    explain: >
      The member passes health checks and may even be the leader. The fsync histogram reveals the fault.

  - id: out
    title: The member with the failing disk is removed
    until: leader and len(voters) >= 2 and all([m.fsync_ms < 100 for m in voters])
    points: 2
    hints:
      - >-
        If it is the leader, first send it `etcdctl move-leader ID` with the ID of the member that has the fastest disk.
      - Then run `etcdctl member remove ID` with another member as the endpoint.

  - id: well
    title: Three voting members, including m4, have caught up, with less than half a second without a leader
    until: >
      m4.voter and not learners and len(voters) == 3 and leader and
      all([m.healthy and m.fsync_ms < 100 and m.applied >= leader.applied - 3 for m in voters]) and
      unavailable < 0.5
    hold: 3s
    points: 3
    credit:
      - when: len(voters) == 3 and leader and all([m.healthy and m.fsync_ms < 100 for m in voters])
        points: 1
    hints:
      - >-
        `etcdctl member add m4 --peer-urls=http://10.0.0.14:2380` is rejected until the remaining members have been
        connected for 5 seconds. Retry until it succeeds.
      - >-
        Run `lab start m4 --initial-cluster=… --initial-cluster-state=existing` with the current member list. You may
        need to retry this command too.

never:
  - when: all([m.fsync_ms < 300 for m in machines])
    say: The disk was repaired with `lab disk`, which the task does not allow.
    fatal: true
  - when: leader and previous and leader.fsync_ms > 100
    say: The member with the failing disk became the leader, which slows down every write.
    fatal: true
  - when: quorum_lost
    say: The cluster lost quorum. Keep the two healthy members running.
    fatal: true
  - when: unavailable >= 0.5
    say: The cluster has had no leader for half a second in total. Transfer leadership before you remove the leader.
    fatal: true

par: {commands: 16, unavailable: 300ms}

explain: >
  Measure fsync latency, transfer leadership, remove the member, and add its replacement. The cluster stays available
  throughout.
