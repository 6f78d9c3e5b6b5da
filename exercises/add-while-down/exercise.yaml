title: Add a member while one is down
summary: See why etcd refuses a new member while one is down, and add it safely.
lesson: replace-a-member
minutes: 7
level: 2
cluster: {members: 3, machines: 4}
start: |
  etcdctl put name John
  sleep 6
fault: |
  lab kill m2
  lab until leader

steps:
  - id: refused
    title: Try to add a member while m2 is down, and see it rejected
    while: not up(m2) and len(members) == 3
    until: any([r.cause == "unsafe-change" for r in asked("MemberAdd")])
    hints:
      - "`etcdctl member add m4 --peer-urls=http://10.0.0.14:2380`"
    explain: >
      The error is `etcdserver: unhealthy cluster`. Four voting members need a quorum of three. If m4 failed to start,
      the cluster would have no quorum, and you could not even remove m4.

  - id: whole
    title: Bring m2 back, and let it catch up
    until: m2.healthy and leader and m2.applied == leader.applied
    hints:
      - Its data is intact. Run `lab start m2`.

  - id: learner
    title: Add m4 as a learner, and let all four members catch up
    until: m4.learner and leader and all([m.healthy and m.applied == leader.applied for m in members])
    points: 3
    hints:
      - >-
        Add `--learner` to `etcdctl member add`, as in [the next lesson](/lessons/grow-and-shrink/). If the request is
        still rejected, wait and retry. A restarted member counts as healthy only after it has been connected for 5 seconds.
      - "`lab start m4 --initial-cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380,m4=http://10.0.0.14:2380 --initial-cluster-state=existing`"
    explain: >
      A learner receives all the data but does not count toward quorum. Even if it fails, the quorum is still two of
      three.

never:
  - when: len(voters) != 3
    say: m1, m2 and m3 must remain the only voting members. Add m4 as a learner.
    costs: 1

par: {commands: 5, unavailable: 4s}

explain: >
  `--strict-reconfig-check`, which is on by default, rejects a membership change that would leave the cluster without a quorum. It takes
  minutes to notice a partitioned member, so check the health of all members yourself.
