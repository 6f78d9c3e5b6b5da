title: Partition the leader from the majority
summary: Test whether a leader that is cut off can return conflicting results.
lesson: no-split-brain
minutes: 7
level: 3
cluster: {members: 5}
start: etcdctl put name John

steps:
  - id: apart
    title: Cut off the leader with one follower, and let the other three elect a leader
    until: "[len(g) for g in groups()] == [3, 2] and leader and previous in groups()[-1]"
    final: false
    hints:
      - The group of two is the leader and one follower. `lab status` shows the role of each member.
      - "If m1 is the leader: `lab partition m1,m2 m3,m4,m5`."
    explain: >
      The old leader stopped receiving responses from a majority and stepped down. Even before that, it could not commit
      anything: a commit needs three members, and its side has two.

  - id: old-side
    title: Make a write to `old` and a read of `name` fail on the old leader's side
    while: "[len(g) for g in groups()] == [3, 2]"
    until: >
      any([unserved("put", "old", m) for m in members if m.term < term]) and
      any([unserved("get", "name", m) for m in members if m.term < term])
    points: 2
    hints:
      - With the old leader as the only endpoint, run a `put` and then a `get`. Each times out after a few seconds.
    explain: >
      Reads fail too. A leader that cannot reach a majority cannot confirm that its data is current.

  - id: new-side
    title: Write `new` on the majority side
    while: "[len(g) for g in groups()] == [3, 2]"
    until: succeeded("put", "new")
    hints:
      - Use a member of the group of three as the endpoint.

  - id: one
    title: Heal the network, so that the old leader is a follower and all five members have `new`
    until: >
      not partitioned and leader and len(leaders) == 1 and previous and previous.role == "follower" and committed("new")
      != None and all([m.rev == leader.rev for m in members])
    hints:
      - "`lab heal`, then wait a few seconds."

never:
  - when: any([not m.up for m in members])
    say: A member is down. Bring it back, and use a network partition instead.
    costs: 1

par: {commands: 8, unavailable: 4s}

explain: >
  Two members can briefly both consider themselves the leader, but only one of them can commit writes.
