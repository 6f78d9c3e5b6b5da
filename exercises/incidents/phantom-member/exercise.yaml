kind: incident
title: A member was added but never started
lesson: grow-and-shrink
section: adding-members-as-learners
minutes: 6
level: 1
incident:
  category: membership
  symptom: etcdMembersDown
  source:
    title: "etcd: Runtime reconfiguration, strict reconfiguration check mode"
    url: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#strict-reconfiguration-check-mode--strict-reconfig-check
  summary: A fourth voting member was added at 10.0.0.14, where no machine exists.
fault: |
  until etcdctl member add spare --peer-urls https://10.0.0.14:2380; do sleep 1; done
  changelog "Platform: canceled the capacity expansion because the new server was not delivered"

steps:
  - id: repair
    title: Every member in the member list has started
    check: |
      members=$(etcdctl member list)
      if echo "$members" | grep -q unstarted; then fail "The member list contains a member that has not started"; fi
    hints:
      - >-
        Compare `etcdctl member list` with `etcdctl endpoint health`. Then read the log of any member that does not
        respond.
      - Count the members in the list. One has no name and no client URL. Check whether its machine exists.
      - Remove the `unstarted` member with `etcdctl member remove ID`. This requires three running members.

explain: |
  `etcdctl member list` showed a fourth member as `unstarted`. A member that has run before keeps its name and the
  status `started`, even while it is down. The alert came from failed attempts to send Raft messages to the new
  member.

  A voting member counts toward the quorum as soon as it is added. This cluster needed three of four votes, so it
  could tolerate no further failure. Add members with `--learner`, and promote them after they have caught up.
