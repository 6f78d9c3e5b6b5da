title: Join a member to an existing cluster
summary: Start a member that was added to the cluster but has never run.
lesson: start-a-member
minutes: 7
level: 2
cluster: {members: 3, machines: 4}
start: |
  for i in 1 2 3; do etcdctl put /orders/$i $i; done
  sleep 6
  etcdctl member add m4 --peer-urls=http://10.0.0.14:2380
allow:
  broken: {member: 1}

steps:
  - id: joined
    title: Join m4 to the cluster, and let it receive all the data
    until: m4.voter and up(m4) and leader and m4.applied == leader.applied and len(voters) == 4
    final: false # the next step may take m4 down
    points: 3
    hints:
      - "`etcdctl member list` shows an `unstarted` member without a name. It has been added, but has never run."
      - Start m4 with `--initial-cluster-state=existing`, and list all four members in `--initial-cluster`.
      - "`lab start m4 --initial-cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380,m4=http://10.0.0.14:2380 --initial-cluster-state=existing`"
    explain: >
      m4 fetched the member list from its peers, identified itself by its peer URL, and received the data from the
      leader.

  - id: spare
    title: Write `spare` while one of the four members is down
    while: len(voters) == 4 and m4.starts > 0 and count([not m.up for m in voters]) == 1
    until: succeeded("put", "spare")
    hints:
      - "`lab kill m1`, `lab until leader`, `etcdctl put spare yes`"
    explain: >
      Before you started m4, this failure would have caused an outage. The quorum of four members is three, and only
      three were running.

never:
  - when: any([r.done and r.down for r in asked("put", "spare")]) and len(voters) < 4
    say: A member was removed, but the cluster must have four voting members. Add it again.
  - when: succeeded("put", "spare") and succeeded("delete", "spare") and committed("spare") == None
    say: You deleted the key `spare`, which the task requires. Write it again.
  - when: quorum_lost
    say: The cluster lost quorum. Three of the four members must be running.
    costs: 2

par: {commands: 4, unavailable: 4s}

explain: >
  A voting member counts toward the cluster size as soon as it is added. Until it starts, it is equivalent to a failed
  member.
