title: Fail over three times in a row
summary: Take down one leader after another in a seven-member cluster.
lesson: leader-and-followers
minutes: 6
level: 2
cluster: {members: 7}
allow:
  broken: {member: 3}

steps:
  - id: one
    title: Take down the first leader, and write `one` under the second
    until: >
      committed("one") != None and (term_of("one") > first.term or unmet("the key was written under the first leader"))
      and (count([not m.up and (m == first.leader or m.led > 0) for m in members]) >= 1 or
      unmet("no former leader is down"))
    holds_until: three
    hints:
      - "`lab kill leader`, then `lab until leader`, then `etcdctl put one 1`."
    explain: >
      The election increased the term. It needed four votes, and six members were running.

  - id: two
    title: Take down the second leader too, and write `two` under the third
    until: >
      committed("two") != None and (term_of("two") > term_of("one") or
      unmet("the key was written under the same leader as the key before it")) and (count([not m.up and (m ==
      first.leader or m.led > 0) for m in members]) >= 2 or unmet("fewer than two former leaders are down"))
    holds_until: three
    hints:
      - Do the same again with the new leader.
    explain: >
      Five members remain. Each failover takes a second or two, and no acknowledged write is lost.

  - id: three
    title: Take down the third leader too, and write `three` under the fourth
    until: >
      committed("three") != None and (term_of("three") > term_of("two") or
      unmet("the key was written under the same leader as the key before it")) and (count([(not m.up or m.starts > 0 or
      fault("resume", m) > 0) and (m == first.leader or m.led > 0) for m in members]) >= 3 or
      unmet("fewer than three leaders were taken down"))
    points: 2
    hints:
      - Don't start any member in between.
    explain: >
      The four remaining members are exactly a quorum. The cluster cannot tolerate another failure.

never:
  # A write to `three` out of turn does not lift these rules.
  - when: >
      (committed("two") == None or term_of("three") <= term_of("two")) and
      any([m.starts > 0 or fault("resume", m) for m in members])
    say: You brought a member back before writing all three keys. Start over.
    fatal: true
  # Until it steps down, a leader can still commit a write that is in flight.
  - when: >
      (committed("two") == None or term_of("three") <= term_of("two")) and
      count([m.up for m in voters]) < quorum and not leaders
    say: Too many members are down to elect a leader, and you may not bring one back. Start over.
    fatal: true
  - when: >
      (committed("two") == None or term_of("three") <= term_of("two")) and
      quorum_lost and count([m.up for m in voters]) >= quorum and not any([m.starts > 0 for m in members])
    say: Fewer than four members are connected, so no leader can be elected. Heal the network.
    costs: 1

par: {commands: 9, unavailable: 10s}

explain: >
  Any up-to-date member can become the leader, as long as four of the seven members can communicate.
