title: Write through a follower
summary: Send a write to a member that is not the leader, and see it succeed.
lesson: ask-any-member
minutes: 5
level: 1
cluster: {members: 3}

steps:
  - id: written
    title: Write `through` using a follower as the endpoint
    until: leader and any([succeeded("put", "through", m) for m in members if m != leader])
    final: false # that follower may become the leader later
    points: 2
    hints:
      - "`lab status` shows which member is the leader."
      - If m2 is a follower, run `ETCDCTL_ENDPOINTS=http://10.0.0.12:2379 etcdctl put through follower`.
    explain: >
      The follower forwarded the write to the leader. It returned `OK` after the write was committed and applied
      locally.

  - id: everywhere
    title: Read `through` from each of the three members
    until: all([succeeded("get", "through", m) for m in members]) and committed("through") != None
    points: 2
    hints:
      - Query one endpoint at a time, with `ETCDCTL_ENDPOINTS=… etcdctl …`.
      - "`for i in 1 2 3; do ETCDCTL_ENDPOINTS=http://10.0.0.1$i:2379 etcdctl get through; done`"
    explain: >
      Every member has all the data. A follower checks with the leader before it responds, so none of the reads was
      stale.

never:
  - when: any([not m.up for m in [m1, m2, m3]])
    say: A member is down. This exercise needs all three, so bring it back.
    costs: 1

par: {commands: 5}

explain: >
  A client does not need to know which member is the leader, but it should have more than one endpoint.
