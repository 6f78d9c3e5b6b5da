title: Add a learner, then promote it
summary: Add a fourth member without putting the quorum at risk.
lesson: grow-and-shrink
minutes: 7
level: 2
cluster: {members: 3, machines: 4}
start: |
  etcdctl put kept yes
  sleep 6

steps:
  - id: learner
    title: Add m4 as a learner, and let it catch up
    until: (m4.learner or m4.promoted) and up(m4) and leader and m4.applied == leader.applied
    points: 2
    hints:
      - >-
        Run `etcdctl member add m4 --learner --peer-urls=http://10.0.0.14:2380`, and start m4 with the settings that it
        prints.
    explain: >
      A learner receives every log entry but does not vote, so the quorum is still two of three.

  - id: promoted
    title: Promote m4, and leave all four voting members healthy
    until: m4.promoted and m4.voter and len(voters) == 4 and all([m.healthy for m in voters])
    points: 2
    hints:
      - "`etcdctl member promote ID`, with the ID of m4 in `etcdctl member list`."
    explain: >
      The leader promotes a learner only after it has caught up. Quorum is now three of four.

never:
  - when: quorum_lost
    say: The cluster lost quorum. A majority of the voting members must be running.
    costs: 1
  - when: len(voters) == 4 and not m4.promoted
    say: m4 was added as a voting member. Remove it, and add it as a learner.
    costs: 1

par: {commands: 4, unavailable: 1s}

explain: >
  Four members tolerate one failure, the same as three. Use four only as a step toward five.
