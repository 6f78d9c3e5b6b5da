title: Compare two-member and three-member clusters
summary: Test how many failures two members tolerate, and how many three do.
lesson: two-members
minutes: 8
level: 2
cluster: {members: 2, machines: 3}
start: etcdctl put name John
allow:
  broken: {member: 1}

steps:
  - id: down
    title: Take one of the two members down
    until: count([not m.up for m in voters]) == 1 and len(voters) == 2
    final: false # the next step requires the same outage
    hints:
      - For example, run `lab kill m2`.

  - id: refused
    title: Make a write to `half` fail
    while: len(voters) == 2 and count([not m.up for m in voters]) == 1
    until: unserved("put", "half")
    hints:
      - "`etcdctl put half no`"
    explain: >
      The quorum of two members is two. A failure of either machine causes an outage, so outages are about twice as
      frequent as with one member.

  - id: three
    title: Grow the cluster to three voting members, and let m3 catch up
    until: len(voters) == 3 and leader and m3.healthy and m3.leader == leader and m3.rev == leader.rev
    final: false # the next step may take m3 down
    points: 3
    hints:
      - Start the stopped member first. Adding a member requires a quorum.
      - >-
        `lab start all`, `lab wait 10s`, then `etcdctl member add m3 --peer-urls=http://10.0.0.13:2380`. The flag is the
        address at which the other members reach m3, as [a later lesson](/lessons/replace-a-member/) explains.
      - >-
        Start m3 with the settings that `member add` printed: `lab start m3
        --initial-cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380
        --initial-cluster-state=existing`
    explain: >
      The quorum is still two, so the cluster now tolerates one failure.

  - id: survives
    title: Write `half` while one of the three members is down
    while: len(voters) == 3 and count([not m.up for m in voters]) == 1
    until: succeeded("put", "half")
    points: 2
    hints:
      - "`lab kill m1`, `lab until leader`, `etcdctl put half yes`."

never:
  - when: any([r.done and r.down for r in asked("put", "half")]) and len(voters) < 3
    say: A member was removed, but the cluster must have three voting members. Add it again.
  - when: len(voters) == 3 and succeeded("put", "half") and committed("half") == None
    say: You deleted the key `half`. Write it again.

par: {commands: 9, unavailable: 20s}

explain: >
  The quorum is two for both cluster sizes, but only the three-member cluster tolerates a failure.
