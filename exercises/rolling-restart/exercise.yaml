title: Perform a rolling restart
summary: Restart every member in turn without losing quorum.
lesson: upgrades
minutes: 10
level: 3
cluster: {members: 3}
start: |
  etcdctl put name John
  sleep 2

steps:
  - id: one
    title: Restart one follower, and let it catch up
    until: leader and count([m.starts > 0 and m.up and m.applied == leader.applied for m in members]) >= 1
    hints:
      - Run `lab stop follower` and `lab start all`, and wait for the member to catch up.

  - id: two
    title: Restart the other follower, and let it catch up
    until: leader and count([m.starts > 0 and m.up and m.applied == leader.applied for m in members]) >= 2
    hints:
      - Repeat the procedure for the other follower.

  - id: three
    title: Restart the leader last, with less than half a second without a leader
    until: all([m.starts > 0 for m in members]) and leader and unavailable < 0.5
    points: 3
    hints:
      - "`lab stop` lets the leader transfer leadership before it exits. `lab kill` does not."
    explain: >
      A leader that stops gracefully transfers leadership first. If it is killed, the other members wait for an election
      timeout.

  - id: written
    title: Write `upgraded`, and let it replicate to all members
    until: >
      succeeded("put", "upgraded") and committed("upgraded") != None and leader and
      all([m.up and m.rev == leader.rev for m in members])
    hints:
      - "`etcdctl put upgraded yes`"

never:
  - when: count([not m.up for m in members]) > 1
    say: Two members were down or still starting at the same time. Start over.
    fatal: true
  - when: writes.failed > 0 or writes.unknown > 0
    say: A write was not acknowledged, so a client saw an error. Start over.
    fatal: true
  - when: >
      any([not m.up or m.starts > 0 for m in members if m == first.leader]) and
      any([m.starts == 0 for m in members if m != first.leader])
    say: The original leader was stopped before both followers had been restarted. Start over.
    fatal: true
  - when: >
      leader and leader.starts == 0 and leader == first.leader and any([not m.up for m in members]) and
      any([m.up and m.starts > 0 and not m.leader for m in members])
    say: A follower was stopped before the other one had rejoined. Start over.
    fatal: true
  - when: unavailable >= 0.5
    say: The cluster has had no leader for half a second in total. Start over, and do not kill the leader.
    fatal: true

par: {commands: 9, unavailable: 500ms}

explain: >
  A rolling upgrade follows the same procedure, and replaces the binary while each member is stopped. Before you stop a member, always check
  that all of them are healthy.
