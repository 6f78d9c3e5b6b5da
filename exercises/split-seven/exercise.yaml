title: Partition a seven-member cluster
summary: Split a cluster of odd size, and find the side that still accepts writes.
lesson: odd-and-even
minutes: 6
level: 2
cluster: {members: 7}
start: etcdctl put name John

steps:
  - id: split
    title: Partition the members into groups of four and three
    until: "[len(g) for g in groups()] == [4, 3]"
    final: false
    hints:
      - For example, run `lab partition m1,m2,m3,m4 m5,m6,m7`.
    explain: >
      The quorum of seven members is four. However you split them into two groups, one group has a quorum.

  - id: majority
    title: Write `majority` in the group of four
    while: "[len(g) for g in groups()] == [4, 3]"
    until: succeeded("put", "majority")
    points: 2
    hints:
      - If the old leader is in the smaller group, the larger group needs a second or two to elect a new leader.
      - >-
        Run `lab until leader`, and write through a member of the larger group. For m1:
        `ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl put majority yes`
    explain: >
      Your workstation can reach every member, but each member can reach only its own group. The result depends on the
      endpoint that you use.

  - id: minority
    title: Make a write to `minority` fail in the group of three
    while: "[len(g) for g in groups()] == [4, 3]"
    until: any([unserved("put", "minority", m) for m in groups()[-1]])
    points: 2
    hints:
      - If `ETCDCTL_ENDPOINTS` lists all seven members, `etcdctl` may send the write to the larger group.
      - >-
        Use one member of the smaller group as the only endpoint:
        `ETCDCTL_ENDPOINTS=http://10.0.0.17:2379 etcdctl put minority no`.
    explain: >
      The three members cannot tell whether the other four are down or still accepting writes, so they must not commit
      anything.

  - id: together
    title: Heal the network, and let all seven members reach the same revision
    until: not partitioned and committed("majority") != None and all([m.healthy and m.rev == revision for m in members])
    hints:
      - "`lab heal`, then wait a few seconds."
    explain: >
      The leader sent the missing entries to the three members. Nothing had to be merged, because only one side had
      committed writes.

never:
  - when: any([not m.up for m in [m1, m2, m3, m4, m5, m6, m7]])
    say: A member went down, but all seven must keep running. Start over.
    fatal: true

par: {commands: 5, unavailable: 3s}

explain: >
  An odd-sized cluster cannot split into equal halves. For the larger group, this partition is equivalent to three
  member failures, which a seven-member cluster tolerates.
