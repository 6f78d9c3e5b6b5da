title: Replace a failed member
summary: Return to three healthy members after a machine and its disk were destroyed.
lesson: replace-a-member
minutes: 9
level: 3
cluster: {members: 3, machines: 4}
start: |
  for i in 1 2 3; do etcdctl put /orders/$i $i; done
  sleep 6
fault: |
  lab kill m3
  lab wipe m3
  lab until leader

steps:
  - id: removed
    title: Remove m3 from the cluster
    until: not m3.voter and leader
    points: 2
    hints:
      - Remove the failed member first. The cluster rejects `member add` while a member is down.
      - "`etcdctl member list` shows the ID, `etcdctl member remove ID` removes it."
    explain: >
      A member can be removed while it is down. Quorum is now two of two, so the cluster cannot tolerate a failure.

  - id: added
    title: Add m4 as a member
    until: m4.voter or m4.learner
    hints:
      - >-
        `etcdctl member add m4 --peer-urls=http://10.0.0.14:2380` prints the startup settings for m4. If you get
        `unhealthy cluster`, retry when the members have been connected for 5 seconds.
    explain: >
      A voting member counts toward quorum as soon as it is added. Until m4 runs, the cluster cannot tolerate a failure.

  - id: well
    title: Get three healthy voting members with all the data
    until: >
      members == [m1, m2, m4] and not learners and leader and
      all([m.healthy and m.rev >= first.revision for m in members]) and not missing("/orders/")
    hold: 2s
    points: 3
    hints:
      - "`lab start m4 --initial-cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m4=http://10.0.0.14:2380 --initial-cluster-state=existing`"
    explain: >
      The new member started with an empty disk and received all data from the leader. You needed no backup, because the
      cluster had quorum throughout.

never:
  - when: len(voters) > 3
    say: The cluster has more than three voting members. Remove the failed member first.
    costs: 2
  - when: quorum_lost
    say: The cluster lost quorum. Keep m1 and m2 running.
    costs: 2

par: {commands: 5, unavailable: 4s}

explain: >
  Remove the failed member, add the new one, and then start it. In this order, the two healthy members always form a
  quorum.
