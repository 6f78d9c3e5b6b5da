title: Partition a six-member cluster
summary: Split a cluster of even size so that neither side has a quorum.
lesson: quorum-and-partitions
minutes: 6
level: 2
cluster: {members: 6}
start: etcdctl put name John

steps:
  - id: split
    title: Partition the members into two groups of three
    until: >
      len(groups()) > 1 and ([len(g) for g in groups()] == [3, 3] or
      unmet("the members form " + str(len(groups())) + " groups, and the largest has " + str(len(groups()[0])) +
      " members. Run `lab partition` again, with two groups of three"))
    final: false
    hints:
      - Keep all six members running, and partition the network between them.
      - "`lab partition m1,m2,m3 m4,m5,m6`"
    explain: >
      Members can communicate within their group, but no traffic passes between the groups.

  - id: nobody-leads
    title: Leave both groups without a leader
    until: >
      ([len(g) for g in groups()] == [3, 3] or
      unmet("the two groups of three are gone. Partition the network again, and leave it that way")) and not leaders
    final: false
    hold: 4s
    hints:
      - Wait for the old leader to step down and for the other members to attempt an election.
      - "`lab until 'not leaders'`, then `lab wait 4s`."
    explain: >
      The quorum of six members is four. A candidate in a group of three gets at most three votes, so no election can
      succeed.

  - id: write-fails
    title: Make a write to the key `during` fail while the partition is in place
    while: >
      [len(g) for g in groups()] == [3, 3] or
      unmet("the two groups of three are gone. Partition the network again, and then write the key")
    until: unserved("put", "during")
    hints:
      - During the partition, run `etcdctl put during split`. It times out after 5 seconds.
    explain: >
      This is the correct behavior. If both groups accepted writes, a key could have two conflicting values.

  - id: recovered
    title: Heal the network, and write the key `after`
    while: not partitioned or unmet("the network is still partitioned. Run `lab heal`")
    until: succeeded("put", "after") and committed("after") != None
    final: true
    points: 2
    hints:
      - "`lab heal` restores all network links."
      - Wait two seconds for an election, and run `etcdctl put after heal`.
    explain: >
      Nothing had to be repaired or merged, since nothing had diverged.

never:
  - when: any([not m.up for m in [m1, m2, m3, m4, m5, m6]])
    say: A member went down, but all six must keep running. Start over.
    fatal: true

par: {commands: 4, unavailable: 16s}

explain: >
  Six members cost more than five, and both sizes tolerate two failures. Six members can also split into equal halves,
  which leaves neither half with a quorum.
