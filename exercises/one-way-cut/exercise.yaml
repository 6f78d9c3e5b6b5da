title: Simulate a one-way network failure
summary: See what happens when the leader can send packets but cannot receive any.
lesson: quorum-and-partitions
minutes: 7
level: 3
cluster: {members: 3}

steps:
  - id: deaf
    title: Cut the links so that the leader can send to both followers but not receive from them
    until: >
      cut_links == 2 and (any([all([cut(m, x) for m in members if m != x]) for x in members if x in leaders or x ==
      previous]) or unmet("the two cuts are not the links from the followers to the leader"))
    final: false
    points: 2
    hints:
      - "`lab help cut` explains `--one-way`. The first name is the sender."
      - "If m1 is the leader: `lab cut m2 m1 --one-way` and `lab cut m3 m1 --one-way`."
    explain: >
      A faulty switch or a misconfigured firewall can block traffic in only one direction.

  - id: replaced
    title: Let another member become the leader
    until: leader and previous and cut(leader, previous)
    final: false
    hints:
      - Wait. It takes a few seconds.
    explain: >
      TCP needs acknowledgments, so the cut soon stalled the leader's heartbeats too, and the followers held an election.
      The old leader received no responses, so it stepped down.

  - id: written
    title: Write `heard` under the new leader while both cuts are in place
    while: >
      leader and previous and (all([cut(m, previous) for m in members if m != previous]) or
      unmet("the links to the former leader are not both cut")) and cut_links == 2
    until: succeeded("put", "heard")
    hints:
      - Use a member other than the old leader as the endpoint. m1 is http://10.0.0.11:2379, and so on.

  - id: whole
    title: Heal the links, and let `heard` reach all three members
    until: leader and not cut_links and committed("heard") != None and all([m.rev == leader.rev for m in members])
    hints:
      - "`lab heal`"

never:
  - when: any([not m.up for m in members])
    say: A member went down, but all three must keep running. Start over.
    fatal: true

par: {commands: 7, unavailable: 5s}

explain: >
  A leader steps down when it stops receiving responses from a majority. etcd calls this mechanism CheckQuorum.
