title: Partition nine members into three groups
summary: See whether any of three groups keeps a quorum.
lesson: quorum-and-partitions
minutes: 7
level: 2
cluster: {members: 9}
start: etcdctl put name John

steps:
  - id: split
    title: Partition the members into three groups of three, and leave them without a leader
    until: "[len(g) for g in groups()] == [3, 3, 3] and not leaders"
    hold: 3s
    final: false
    hints:
      - "`lab partition m1,m2,m3 m4,m5,m6 m7,m8,m9`"
      - The old leader takes a second or two to step down.
    explain: >
      The quorum of nine members is five, and no group is that large. An odd size guarantees a majority only if there
      are two groups.

  - id: refused
    title: Make a write to `during` fail
    while: "[len(g) for g in groups()] == [3, 3, 3]"
    until: unserved("put", "during")
    hints:
      - "`etcdctl put during split`"

  - id: two-parts
    title: Reconnect two groups, and write `two-thirds` through them
    while: "[len(g) for g in groups()] == [6, 3]"
    until: succeeded("put", "two-thirds")
    points: 2
    hints:
      - "`lab partition m1,m2,m3,m4,m5,m6 m7,m8,m9` reconnects the first two groups."
      - Use a member of the group of six as the endpoint. For example, m1 is at `http://10.0.0.11:2379`.
    explain: >
      Six of nine members are enough for a quorum, so the cluster works without the third group.

  - id: whole
    title: Heal the network, and let `two-thirds` reach all nine members
    until: not partitioned and leader and committed("two-thirds") != None and all([m.rev == leader.rev for m in members])
    hints:
      - "`lab heal`, then wait a few seconds."

never:
  - when: any([not m.up for m in members])
    say: A member is down. Bring it back, and use a network partition instead.
    costs: 1

par: {commands: 7, unavailable: 25s}

explain: >
  An odd cluster size guarantees a majority only in a two-way partition. Place the members so that a single network
  failure cannot split them three ways.
