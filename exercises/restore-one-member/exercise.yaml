title: Recover a member with a corrupt log
summary: Repair one member whose write-ahead log is damaged, while the other two keep running.
lesson: backup-and-restore
minutes: 9
level: 3
cluster: {members: 3}
start: |
  for i in 1 2 3; do etcdctl put /orders/$i $i; done
  sleep 6
  lab stop m3
  lab disk m3 corrupt
  lab start m3 || true
  lab until leader
  etcdctl put /orders/4 4
  sleep 1

steps:
  - id: out
    title: Remove the corrupt member from the cluster
    until: not m3.voter and not m3.learner and m1.voter and m2.voter
    final: false
    points: 2
    hints:
      - The other two members have all the data, so follow [Replace a member](/reference/replace-member/).
      - Run `etcdctl member remove ID`. Then run `lab wipe m3`, because the new member needs an empty data directory.
    explain: >
      The old member ID is retired. A member that has lost its log and its voting record must not rejoin with the same
      ID.

  - id: back
    title: Make m3 a healthy voting member again, with all four orders
    until: >
      members == [m1, m2, m3] and not learners and leader and m3.healthy and m3.rev == leader.rev and
      not missing("/orders/")
    points: 3
    hints:
      - >-
        Run `etcdctl member add m3 --peer-urls=http://10.0.0.13:2380`, and start m3 with
        `--initial-cluster-state=existing`.
      - "`lab start m3 --initial-cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 --initial-cluster-state=existing`"
    explain: >
      No snapshot was needed, because the cluster still had quorum and all the data.

never:
  - when: any([m.starts > 0 or not m.up for m in [m1, m2]])
    say: m1 or m2 was stopped, which the task does not allow. Start over.
    fatal: true
  - when: up(m1) and up(m2) and not connected(m1, m2)
    say: m1 and m2 were disconnected, which the task does not allow. Start over.
    fatal: true
  - when: quorum_lost
    say: The cluster lost quorum. It needs both m1 and m2.
    costs: 2
  - when: any([restored(m) for m in machines])
    say: Restoring a snapshot creates a new cluster, so a restored data directory cannot join the existing one. Wipe it.
    costs: 1

par: {commands: 6, unavailable: 4s}

explain: >
  If one disk fails, replace only that member. Restoring the whole cluster would cause an unnecessary outage.
