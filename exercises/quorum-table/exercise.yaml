title: Measure fault tolerance
summary: Find out how many of seven members can fail before writes stop.
lesson: quorum-table
minutes: 10
level: 2
cluster: {members: 7}

steps:
  - id: edge
    title: Write `edge` while three members are down
    while: count([not m.up for m in members]) == 3
    until: succeeded("put", "edge")
    hints:
      - Take down one member at a time, and test a write after each.
      - "`lab kill follower` three times, then `etcdctl put edge 4`."
    explain: >
      Four of seven members form a quorum.

  - id: over
    title: Make a write to `over` fail while four members are down
    while: count([not m.up for m in members]) == 4
    until: unserved("put", "over")
    hints:
      - Take down one more member, and run `etcdctl put over 3`. It times out after five seconds.
    explain: >
      The three running members have all the data, but they are not a majority, so they cannot commit a write.

  - id: back
    title: Get all seven members healthy again
    until: leader and all([m.healthy for m in members]) and len(voters) == 7
    hints:
      - "`lab start all`"

  - id: table
    title: Write the failure tolerance of each cluster size to `/table/1` through `/table/7`
    until: all([str(committed("/table/" + str(n))).strip() == str((n - 1) // 2) for n in [1, 2, 3, 4, 5, 6, 7]])
    points: 4
    credit:
      - when: "all([committed(\"/table/\" + str(n)) == str((n - 1) // 2) for n in [1, 3, 5, 7]])"
        points: 2
      - when: "all([committed(\"/table/\" + str(n)) == str((n - 1) // 2) for n in [2, 4, 6]])"
        points: 1
    hints:
      - >-
        The quorum of N members is N/2, rounded down, plus one. The cluster tolerates the failure of the remaining
        members.
      - "Seven members tolerate three failures: `etcdctl put /table/7 3`. Continue with 6, and so on down to 1."
    explain: >
      The values are 0, 0, 1, 1, 2, 2 and 3. Each even size tolerates the same number of failures as the odd size below
      it.

par: {commands: 14, unavailable: 25s}

explain: >
  You measured one cluster size and calculated the other six. Two members cost twice as much as one, and still tolerate
  no failure.
