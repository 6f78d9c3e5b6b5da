title: "Incident: API writes are slow"
summary: Find out why every write takes a second although all members are healthy.
lesson: failure-scenarios
minutes: 9
level: 3
cluster: {members: 3, data: kubernetes}
start: |
  sleep 1
  lab disk leader slow 700ms
  LEADER=$(lab status | awk '$3 == "leader" {print $1}')
  for i in 1 2 3; do ETCDCTL_ENDPOINTS=http://10.0.0.1${LEADER#m}:2379 etcdctl put /pulse $i; done
  sleep 1

steps:
  - id: named
    title: Write the name of the member with the slow disk to `/incident`
    until: >
      str(committed("/incident")).strip() in [m.name for m in machines if m.fsync_ms > 100 or (m == first.leader and
      all([o.fsync_ms <= 100 for o in machines]))]
    points: 2
    hints:
      - "Each member reports its fsync latency: `curl -s http://m1:2379/metrics | grep wal_fsync`."
      - >-
        On the slow member, most fsyncs fall into the highest histogram buckets. Divide `_sum` by `_count` to get the
        average.
    explain: >
      Health and status checks do not reveal the fault: the member responds and is still the leader.

  - id: relieved
    title: Make another member the leader, then get at least 50 writes acknowledged
    while: >
      leader and leader.fsync_ms < 50 and (any([m.fsync_ms >= 700 for m in members]) or
      unmet("the slow disk has already been repaired or removed"))
    until: >
      succeeded("Put") + succeeded("Txn") >= 50 or
      unmet("fewer than 50 writes have been acknowledged under the new leader")
    points: 2
    hints:
      - "`etcdctl move-leader ID`, then `lab load --writes 60`."
    explain: >
      Writes are fast again, so replacing the disk is less urgent.

  - id: out
    title: Remove the member with the slow disk
    until: >
      (str(committed("/incident")).strip() not in [m.name for m in members] or
      unmet("the member named in /incident has not been removed")) and all([m.fsync_ms < 50 for m in voters])
    final: false # its machine may rejoin with a new disk
    hints:
      - The disk is failing. Remove its member with `etcdctl member remove ID`.

  - id: three
    title: Get three healthy voting members with fast disks and all the data
    until: >
      len(members) == 3 and len(voters) == 3 and leader and
      all([m.healthy and m.fsync_ms < 50 and m.rev == leader.rev for m in members])
    points: 3
    hints:
      - >-
        Add m4 with the peer URL `http://10.0.0.14:2380`. Alternatively, replace the disk of the old machine
        (`lab wipe`, `lab disk … ok`) and add it again.
      - >-
        Start the new member with `--initial-cluster-state=existing`, as in
        [Replace a member](/reference/replace-member/).

never:
  - when: version("/incident") > 2 or committed("/incident") != None and times_written("/incident") == 3
    say: "`/incident` was written too many times. Identify the member, delete the key, and write one name."
    costs: 1
  - when: quorum_lost
    say: The cluster lost quorum. Keep a majority of its members running and connected.
    costs: 2

par: {commands: 14, unavailable: 500ms}

explain: >
  Transfer leadership, remove the slow member, and add a replacement. The cluster stays available throughout.
