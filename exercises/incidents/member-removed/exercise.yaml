kind: incident
title: A working member was removed from the cluster
lesson: replace-a-member
section: start-the-new-member
minutes: 10
level: 1
incident:
  category: membership
  symptom: etcdMembersDown
  reboot: "{{host}}"
  source:
    title: "etcd: Runtime reconfiguration, remove a member"
    url: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#remove-a-member
  summary: A cleanup script removed {{host}} from the member list.
fault: |
  export ETCDCTL_ENDPOINTS=https://{{third_ip}}:2379
  id=$(etcdctl member list | grep {{ip}}:2380 | cut -d, -f1)
  while etcdctl member list | grep -q $id; do etcdctl member remove $id || sleep 1; done
  changelog "Platform: ran the cleanup script for retired staging machines"

steps:
  - id: repair
    title: "`{{host}}` is a healthy voting member"
    until: "{{member}}.voter and {{member}}.healthy"
    hints:
      - >-
        Compare `etcdctl member list` with `etcdctl endpoint health`. Then read the log of any member that does not
        respond.
      - >-
        `{{host}}` is not in the member list. Its data directory belongs to a member ID that the cluster will never
        accept again.
      - >-
        `{{host}}` must join as a new member, without its old data, as in
        [Replace a member](/reference/replace-member/). For a static Pod, the settings that `member add` prints go into
        its manifest.

explain: |
  The member list had only two entries, and `{{host}}` logged
  `the member has been permanently removed from the cluster`. A member that has only crashed stays in the list. A
  removed ID cannot return, so the machine must join as a new member with an empty data directory.

  A cluster of two members tolerates no failure. Check the endpoints and the member's name before you run
  `etcdctl member remove`.
