title: Grow a cluster from three members to five
summary: Add two members to a running cluster.
lesson: grow-and-shrink
minutes: 10
level: 3
cluster: {members: 3, machines: 5}
start: |
  etcdctl put kept yes
  sleep 6
allow:
  broken: {member: 2}

steps:
  - id: five
    title: Grow to five healthy voting members with all the data
    until: len(voters) == 5 and leader and all([m.healthy and m.rev >= first.revision for m in voters])
    final: false # the next step takes members down
    points: 4
    credit:
      - when: len(voters) == 4 and leader and all([m.healthy for m in voters])
        points: 2
    hints:
      - "Add one member at a time: add it as a learner, start it, and promote it."
      - >-
        If you get `unhealthy cluster`, run `lab wait 6s` and retry. A member counts as healthy only after it has been
        connected for 5 seconds.
    explain: >
      Each membership change is a log entry that a quorum of the current members must commit, so members are added one
      at a time.

  - id: two-down
    title: Write `five` while two of the five members are down
    while: len(voters) == 5 and count([not m.up for m in voters]) == 2
    until: succeeded("put", "five")
    points: 2
    hints:
      - >-
        Run `lab kill m1 m2`, and wait for a leader. `ETCDCTL_ENDPOINTS` lists only m1, m2 and m3, so keep one of those
        running.
    explain: >
      With five members, the cluster tolerates two failures instead of one.

never:
  - when: any([r.done and len(r.down) == 2 for r in asked("put", "five")]) and len(voters) < 5
    say: A member was removed, but the cluster must have five voting members. Add it again.
  - when: succeeded("put", "five") and succeeded("delete", "five") and committed("five") == None
    say: You deleted the key `five`, which the task requires. Write it again.
  - when: quorum_lost
    say: The cluster lost quorum. A majority of the voting members must be running.
    costs: 2

par: {commands: 12, unavailable: 4s}

explain: >
  Each write now waits for three disks instead of two. Five members can serve reads, but every linearizable read still
  involves the leader.
