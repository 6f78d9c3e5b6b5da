title: Move leadership away from a slow disk
summary: Make writes fast again when the leader's disk is slow.
lesson: slow-disks
minutes: 7
level: 2
cluster: {members: 3}
start: |
  etcdctl put name John
  sleep 2
fault: |
  lab disk leader slow 300ms
  etcdctl put pulse 1
  sleep 1

steps:
  - id: handed-over
    title: Make a member with a fast disk the leader
    until: >
      leader and leader.fsync_ms < 50 and (any([m.fsync_ms >= 300 for m in members]) or
      unmet("the slow disk has already been repaired or removed"))
    final: false
    points: 3
    hints:
      - Every write waits for the leader's disk, but not for a single slow follower.
      - "`etcdctl move-leader ID`, with the ID of a follower from `etcdctl endpoint status`."
    explain: >
      The disk is still slow, but commits no longer wait for it.

  - id: quick
    title: Get at least 100 writes acknowledged under the new leader before you repair the disk
    while: >
      leader and leader.fsync_ms < 50 and (any([m.fsync_ms >= 300 for m in members]) or
      unmet("the slow disk has already been repaired or removed"))
    until: >
      succeeded("Put") + succeeded("Txn") >= 100 or
      unmet("fewer than 100 writes have been acknowledged under the new leader")
    hints:
      - "`lab load --writes 200` shows the new write latency."

  - id: well
    title: Make all disks fast, and get all three members caught up
    until: leader and all([m.fsync_ms <= 1 and m.healthy and m.applied == leader.applied for m in members])
    hold: 1s
    hints:
      - "`lab disk all ok`"

never:
  - when: any([not m.up for m in [m1, m2, m3]])
    say: A member went down. Start over, and transfer leadership while all members are running.
    fatal: true

par: {commands: 4, unavailable: 500ms}

explain: >
  Monitor `etcd_disk_wal_fsync_duration_seconds` on each member. Its 99th percentile should be below 10 ms. This disk
  took 30 times as long.
