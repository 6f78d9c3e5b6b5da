title: Take members down without losing quorum
summary: Stop as many of five members as the cluster can tolerate, and keep writing.
lesson: quorum-table
minutes: 6
level: 2
cluster: {members: 5}
start: etcdctl put name John

steps:
  - id: edge
    title: Write `edge` while two followers are down
    while: count([not m.up for m in members]) == 2 and leader == first.leader
    until: succeeded("put", "edge")
    points: 2
    hints:
      - "`lab kill follower`, twice, then `etcdctl put edge yes`."
    explain: >
      A leader that still reaches a majority remains the leader. There was no election, and nothing was interrupted.

  - id: exchanged
    title: Write `exchanged` while the other two followers are down
    while: >
      count([m.state in ("down", "paused") for m in members]) == 2 and all([m.starts > 0 or fault("resume", m) or not
      m.up or m == first.leader for m in members])
    until: succeeded("put", "exchanged")
    points: 3
    hints:
      - Bring members back before you take others down. If three are down at the same time, the cluster loses quorum.
      - "`lab start all`, wait until they have caught up, then kill the two that stayed up before."
    explain: >
      The order matters: all five members must be running before you take down the next two.

  - id: whole
    title: Get all five members running and caught up
    until: >
      leader and all([m.healthy for m in members]) and len(voters) == 5 and all([m.applied == leader.applied for m in
      members]) and committed("exchanged") != None
    hold: 2s
    hints:
      - "`lab start all`, then wait a few seconds."

never:
  - when: >
      succeeded("put", "edge") and any([b.done and len(b.down) == 2 for b in asked("put", "exchanged")]) and
      not any([a.done and b.done and len(a.down) == 2 and count([m not in a.down for m in b.down]) == 2
      for a in asked("put", "edge") for b in asked("put", "exchanged")])
    say: One follower was down for both writes. Write `exchanged` again while the other two followers are down.
  - when: leader and leader != first.leader
    say: The leader changed. Start over, and take down only followers.
    fatal: true
  - when: count([m.state in ("down", "paused") for m in members]) > 2
    say: Three members were down at the same time, so the cluster lost quorum. Start over.
    fatal: true

par: {commands: 8, unavailable: 1s}

explain: >
  Follow the same rule during maintenance: take down one member at a time, and wait for the cluster to recover before
  you continue.
