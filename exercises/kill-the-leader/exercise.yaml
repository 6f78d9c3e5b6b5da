title: Kill the leader
summary: Stop the leader, and show that the cluster still accepts writes.
lesson: leader-and-followers
minutes: 5
level: 1
cluster: {members: 3}
start: etcdctl put name John
allow:
  delete: name
  broken: {member: 1}

steps:
  - id: leader-down
    title: Take the leader down
    until: >
      fallen and not up(fallen) if survivors or not fallen and all([up(m) for m in members]) else
      unmet("the leader must go down while both followers run. Run `lab start all` if a member is down, and take the leader down") if fallen else
      unmet("you took down a follower, not the leader. Run `lab start all`, or `lab resume all` after a pause, and take the leader down")
    hints:
      - "`lab status` shows each member's role. In the diagram, the leader is the hexagon."
      - "`lab kill m2` kills m2, and `lab kill leader` kills the current leader."
    explain: A killed process cannot notify its peers. The followers only notice that its heartbeats have stopped.
    final: false

  - id: new-leader
    title: Let the other two elect a leader
    until: >
      leader and (survivors and leader.elected_at - fallen_at <= 10 or
      unmet("the two followers did not take over within 10 seconds. Run `lab start all` if a member is down, and take the leader down again"))
    hints:
      - The election starts automatically after a timeout of one to two seconds.
      - "`lab until leader` waits until there is a leader."
    explain: >
      Two of three members are a majority, so two votes are enough. The new leader has a higher term, and members reject
      messages from earlier terms.
    final: false

  - id: write
    title: Set `name` to `Jane` under the new leader
    until: >
      succeeded("put", "name") and str(committed("name")).strip() == "Jane" and
      all([m.up for m in members if m != fallen])
    points: 2
    hints:
      - "`etcdctl put name Jane`, once there is a new leader."
      - A write from before the election went to the old leader, so it does not count and may be lost. Write again.
    explain: The write was acknowledged even though a member is down, because the remaining two form a quorum.

never:
  - when: quorum_lost
    say: >-
      The cluster has lost its quorum of two connected members. Run `lab start all`, or `lab resume all` after a pause,
      or `lab heal` after a partition.
  - when: any([wiped(m) for m in machines])
    say: A member's disk was wiped, which the task forbids. Start over, and only kill, stop or pause the leader.
    fatal: true
  - when: len(members) != 3
    say: A member was added or removed, which the task forbids. Start over, and only kill, stop or pause the leader.
    fatal: true

par: {commands: 3, unavailable: 4s}

explain: >
  The cluster recovered automatically, within a second or two. Writes sent in that time can be lost, and time out. It cannot tolerate
  another failure until you bring the failed member back.
