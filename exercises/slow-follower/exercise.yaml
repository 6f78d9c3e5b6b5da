title: Observe replication lag on a slow follower
summary: Slow down one follower's disk, and see what that does to writes.
lesson: log-replication
minutes: 7
level: 2
cluster: {members: 3}

steps:
  - id: slow
    title: Slow one follower's disk to at least 200 ms per fsync, and keep the other two fast
    until: >
      leader and count([m.fsync_ms >= 200 for m in members]) == 1 and
      (leader.fsync_ms < 50 or unmet("the leader has a slow disk"))
    holds_until: behind
    hints:
      - "`lab disk follower slow 400ms` makes the first follower slow."
    explain: >
      The leader and the fast follower form a majority, so commits do not wait for the slow disk.

  - id: behind
    title: Add load until that follower is at least 20 entries behind the leader
    until: >
      not partitioned and leader and (any([leader.index - m.index >= 20 and m.fsync_ms >= 200 for m in members]) or
      unmet("the slow follower is less than 20 entries behind the leader"))
    final: false
    points: 2
    hints:
      - "`lab load --clients 16 --writes 2000` makes 2,000 writes from 16 concurrent clients."
      - During or right after the load, check the LOG column of `lab status`.
    explain: >
      The leader keeps sending entries as fast as the follower can store them. Until the follower catches up, the latest
      writes are on only two disks.

  - id: well
    title: Make the disk fast again, and get the follower caught up
    until: leader and all([m.fsync_ms < 50 and m.healthy and m.applied == leader.applied for m in members])
    hold: 2s
    points: 2
    hints:
      - "`lab disk all ok`, then wait a few seconds."
    explain: >
      The follower catches up automatically, because the leader tracks each follower's progress.

never:
  - when: any([not m.up for m in members])
    say: A member is down. Bring it back, and slow down a disk instead.
    costs: 1

par: {commands: 6, unavailable: 1s}

explain: >
  One slow follower does not delay commits in a three-member cluster. If two disks are slow, every write waits for one
  of them.
