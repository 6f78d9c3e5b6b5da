title: Shrink a cluster from five members to three
summary: Decommission two members without losing data.
lesson: grow-and-shrink
minutes: 8
level: 2
cluster: {members: 5}
start: |
  etcdctl put kept yes
  sleep 6
allow:
  broken: {member: 1, removed: [m4, m5]}

steps:
  - id: three
    title: Shrink the cluster to m1, m2 and m3
    until: voters == [m1, m2, m3] and len(members) == 3
    points: 3
    credit:
      - when: len(members) == 4 and leader
        points: 1
    hints:
      - Find the IDs with `etcdctl member list`, and run `etcdctl member remove ID` for one member at a time.
      - If the member to remove is the leader, first run `etcdctl move-leader ID`.
    explain: >
      The quorum was three with five members and with four, and is now two. A removed member exits automatically.

  - id: kept
    title: Write `three` while one of the three members is down
    while: voters == [m1, m2, m3] and count([not m.up for m in voters]) == 1
    until: succeeded("put", "three") and committed("kept") == "yes"
    points: 2
    hints:
      - >-
        Take down one of the three members, and write the key `three`. `ETCDCTL_ENDPOINTS` must list the remaining
        members.

never:
  - when: succeeded("put", "three") and succeeded("delete", "three") and committed("three") == None
    say: You deleted the key `three`, which the task requires. Write it again.
  - when: quorum_lost
    say: The cluster lost quorum. Keep a majority of its members running and connected.
    costs: 2
  - when: any([m.voter and not m.up for m in [m4, m5]])
    say: m4 or m5 was stopped while it was still a member. Start over.
    fatal: true

par: {commands: 6, unavailable: 4s}

explain: >
  Remove members before you stop them. A five-member cluster with two stopped members cannot tolerate another failure.
