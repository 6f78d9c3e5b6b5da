title: Cause a split vote
summary: Arrange an election that no candidate wins.
lesson: elections
minutes: 8
level: 3
cluster: {members: 5}

steps:
  - id: split
    title: Make at least two members candidates in the same term, with no winner
    until: split_votes >= 1
    points: 2
    hints:
      - The first vote request to arrive usually wins. Make the members time out together, and delay their requests.
      - "`lab timeouts align` gives all members similar timeouts, and `lab latency 300ms` delays messages. Then trigger an election with `lab partition leader`."
      - If a candidate still wins, run `lab heal` and isolate the new leader.
    explain: >
      Each member votes once per term, and candidates vote for themselves. If no candidate gets three of the five votes,
      the term has no leader and a new election starts.

  - id: calm
    title: Restore the network, and let the cluster keep a leader for 5 seconds
    until: >
      split_votes >= 1 and not partitioned and leader and leader.term > first.term and len(leaders) == 1 and
      (max([latency(a, b) for a in members for b in members]) < 40 or
      unmet("a link still has a latency of 40 ms or more")) and not cut_links
    hold: 5s
    hints:
      - "Undo your changes: `lab heal`, `lab latency 5ms`, `lab timeouts default`."
    explain: >
      Election timeouts vary randomly by up to a second. If latency is much lower than that, one candidate usually wins
      before another times out.

  - id: written
    title: Write `calm`
    until: succeeded("put", "calm") and committed("calm") != None
    hints:
      - "`etcdctl put calm yes`"

never:
  - when: any([not m.up for m in [m1, m2, m3, m4, m5]])
    say: A member went down, but all five must keep running. Start over.
    fatal: true

par: {commands: 9, unavailable: 60s}

explain: >
  A split vote delays the election, but never produces two leaders in one term. Random timeouts make split votes rare,
  as long as network latency is much lower than the election timeout.
