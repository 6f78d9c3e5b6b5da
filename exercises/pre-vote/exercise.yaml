title: Isolate a follower to observe pre-vote
summary: Show that an isolated follower does not disrupt the leader when it returns.
lesson: elections
minutes: 6
level: 2
cluster: {members: 5}

steps:
  - id: alone
    title: Keep one follower isolated for 10 seconds
    until: >
      [len(g) for g in groups()] == [4, 1] and leader and all([m.term == leader.term for m in members]) and
      all([m.leader == leader for m in groups()[0]])
    hold: 9900ms
    final: false
    hints:
      - If m5 is a follower, isolate it with `lab partition m5`.
      - "`lab wait 11s`"
    explain: >
      The follower received no heartbeats and repeatedly tried to start an election. Every pre-vote failed, so its term
      did not increase.

  - id: back
    title: Let the follower rejoin without an election
    until: not partitioned and leader and all([m.healthy for m in members])
    hold: 3s
    points: 2
    hints:
      - "`lab heal`, and `lab wait 4s`."
    explain: >
      Without pre-vote, the follower would have rejoined with a higher term, and a healthy leader would have had to step
      down.

never:
  - when: term != first.term
    say: An election changed the term. Start over, and isolate only a follower.
    fatal: true
  - when: any([not m.up for m in members])
    say: A member went down, but all five must keep running. Start over.
    fatal: true

par: {commands: 4, unavailable: 1s}

explain: >
  Without pre-vote, every member that rejoins after a network failure would force an election and interrupt writes.
