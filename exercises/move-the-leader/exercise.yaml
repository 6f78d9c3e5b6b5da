title: Transfer leadership before maintenance
summary: Move leadership to another member before the leader's machine goes down.
lesson: grow-and-shrink
minutes: 5
level: 1
cluster: {members: 3}
start: |
  etcdctl put name John
  sleep 2

steps:
  - id: moved
    title: Transfer leadership while the former leader keeps running
    until: >
      leader and previous and up(previous) and succeeded("MoveLeader") and
      (any([r.done and not r.down and r.at <= leader.elected_at for r in asked("MoveLeader")]) or
      unmet("leadership has not been transferred while all members were running"))
    final: false
    points: 2
    hints:
      - "`etcdctl member list` shows the member IDs, and `etcdctl endpoint status` shows the leader."
      - Run `etcdctl move-leader ID` with the ID of a follower.
    explain: >
      The leader told its successor to start an election immediately, without waiting for a timeout. Writes that arrive
      during the transfer are dropped, so clients must still handle errors.

  - id: serviced
    title: Restart the former leader
    until: >
      leader and previous and (any([m.started_at > leader.elected_at for m in [previous, first.leader]]) or
      unmet("the former leader has not been restarted since the transfer"))
    final: false
    hints:
      - >-
        `lab stop MEMBER` shuts a member down gracefully, and `lab start MEMBER` starts it. The member is now a follower,
        so the restart causes no election.

  - id: written
    title: Write `served` and leave all members healthy, with less than half a second without a leader
    until: >
      succeeded("put", "served") and committed("served") != None and unavailable < 0.5 and leader and
      all([m.healthy for m in [m1, m2, m3]])
    hints:
      - Run `etcdctl put served yes`. Time without a leader adds up over the whole exercise.
    explain: >
      Without a leadership transfer, losing the leader stops writes for one to two seconds.

never:
  - when: unavailable >= 0.5
    say: The cluster has had no leader for half a second in total. Start over, and do not kill the leader.
    fatal: true

par: {commands: 6, unavailable: 500ms}

explain: >
  Transfer leadership before maintenance on the leader. It takes one command and avoids an election timeout.
