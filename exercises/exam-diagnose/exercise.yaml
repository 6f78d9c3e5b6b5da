title: Diagnose two faulty members
summary: Identify the two faulty members of a five-member cluster.
kind: exam
lesson: health
section: diagnose-several-faults-together
minutes: 8
level: 4
vary:
  cut: [m1, m2]
  slow: [m4, m5]
  folder: [/answers, /findings]
cluster: {members: 5}
start: |
  etcdctl put /orders/1 1
  sleep 6
  LEADER=$(etcdctl endpoint status | awk -F', ' '$9 == "true" {print $1}')
  ETCDCTL_ENDPOINTS=$LEADER etcdctl move-leader $(etcdctl member list | awk -F', ' '$3 == "m3" {print $1}')
  sleep 2
  lab disk {{slow}} slow 700ms
  for i in 2 3 4; do etcdctl put /orders/$i $i; done
  sleep 3
  lab firewall {{cut}} 2380 drop
  sleep 6
any_order: true

steps:
  - id: cut
    title: "`{{folder}}/cut` names the unreachable member"
    until: >
      str(committed("{{folder}}/cut")).strip() in [m.name for m in [{{cut}}]] and (count([r.done for r in asked("put",
      "{{folder}}/cut")]) <= 2 or unmet("the answer was written more than twice"))
    points: 3
    credit:
      - when: str(committed("{{folder}}/cut")).strip() in [m.name for m in [{{cut}}]]
        points: 1
    explain: >
      The member responds on port 2379 but cannot reach its peers on port 2380. It fails `endpoint health`, and
      `endpoint status` shows that it has no leader.

  - id: slow
    title: "`{{folder}}/slow` names the member with the slow disk"
    until: >
      str(committed("{{folder}}/slow")).strip() in [m.name for m in [{{slow}}]] and (count([r.done for r in asked("put",
      "{{folder}}/slow")]) <= 2 or unmet("the answer was written more than twice"))
    points: 3
    credit:
      - when: str(committed("{{folder}}/slow")).strip() in [m.name for m in [{{slow}}]]
        points: 1
    explain: >
      The member passes health checks as long as they finish within their timeout. The fault shows in its log and in the metric
      `etcd_disk_wal_fsync_duration_seconds`.

  - id: well
    title: All five members are connected and healthy, and have fast disks
    until: >
      not partitioned and leader and len(voters) == 5 and
      all([m.healthy and m.fsync_ms < 40 and m.rev == leader.rev for m in members])
    hold: 2s
    points: 3
    credit:
      - when: not partitioned
        points: 1
      - when: all([m.fsync_ms < 40 for m in members])
        points: 1
    explain: >
      The causes were a firewall rule and a slow disk. Restarting the members would not have fixed either.

never:
  - when: quorum_lost
    say: The cluster lost quorum.
    costs: 2
  - when: any([wiped(m) for m in members])
    say: A data directory was wiped, although its data was intact.
    costs: 2

par: {commands: 9, unavailable: 1s}

explain: >
  Check health, status and disk metrics. Each reveals a different kind of fault, so continue after you find the first
  one.
