title: Regain quorum after two members fail
summary: Make a cluster accept writes again when only one of three members is running.
lesson: two-members
minutes: 7
level: 2
cluster: {members: 3}
start: |
  etcdctl put name John
  sleep 1
fault: |
  lab kill leader
  lab until leader
  lab kill leader
allow:
  broken: {member: 1}

steps:
  - id: refused
    title: Make a write to `alone` fail while only one member is running
    while: count([m.up for m in members]) == 1
    until: unserved("put", "alone")
    hints:
      - Run `etcdctl put alone no`. It times out after a few seconds.
    explain: >
      The member cannot tell whether the other two are down or only unreachable. If they are running, they form a
      majority without it.

  - id: read
    title: Make a serializable read of `name` on the remaining member
    while: quorum_lost
    until: succeeded("get", "name")
    hints:
      - >-
        Run `etcdctl get name --consistency=s`. The client finds the running member in its endpoint list, or you can
        select it with `ETCDCTL_ENDPOINTS`.
    explain: >
      Without a quorum, the member still serves serializable reads, which may be stale. You can also save a snapshot
      from it.

  - id: back
    title: Restore quorum, and write `alone`
    until: leader and succeeded("put", "alone") and committed("alone") != None
    points: 2
    hints:
      - The other two members are only stopped. Their data is intact.
      - Run `lab start all`, or start just one of the two members.
    explain: >
      One more member was enough for a quorum. Starting a stopped member is safer than rebuilding the cluster from the
      survivor.

never:
  - when: len(voters) < 3
    say: A member was removed from the cluster, although it only needed to be started. Start over.
    fatal: true

par: {commands: 4, unavailable: 12s}

explain: >
  One member of three cannot safely continue alone. It cannot tell whether the other two have failed or are accepting
  writes on the other side of a partition.
