kind: incident
title: One member has lost its data directory
lesson: replace-a-member
section: remove-the-old-member-then-add-the-new-one
minutes: 12
level: 2
incident:
  category: membership
  symptom: etcdMembersDown
  reboot: "{{host}}"
  source:
    title: "etcd issue 11410: how to rejoin after the data directory is lost"
    url: https://github.com/etcd-io/etcd/issues/11410
  summary: The contents of /var/lib/etcd on {{host}} were deleted, so the member lost its identity and its log.
fault: |
  ssh {{host}} '{{stop}}; rm -rf /var/lib/etcd/member'
  # As on a node that joined second, the initial cluster lists only two members.
  cluster={{third}}=https://{{third_ip}}:2380,{{host}}=https://{{ip}}:2380
  if [ {{topology}} = stacked ]; then
    ssh {{host}} "sed -i -e /--initial-cluster-state/d \
      -e '/--initial-cluster=/s#=.*#=$cluster\n    - --initial-cluster-state=existing#' /root/etcd.yaml"
  else
    ssh {{host}} "sed -i '/^ETCD_INITIAL_CLUSTER=/s#=.*#=$cluster#; s/STATE=new/STATE=existing/' {{config}}"
  fi
  ssh {{host}} '{{start}}'
  changelog "Data center: storage maintenance on {{host}} is complete"

steps:
  - id: repair
    title: "`{{host}}` is a healthy voting member"
    until: "{{member}}.voter and {{member}}.healthy"
    hints:
      - >-
        Compare `etcdctl member list` with `etcdctl endpoint health`. Then read the log of any member that does not
        respond.
      - "`{{host}}` is trying to join as if it had never run. Compare `ls -lR /var/lib/etcd` with a healthy member."
      - >-
        Without its data, `{{host}}` can only join as a new member, as in
        [Replace a member](/reference/replace-member/). For a static Pod, the settings that `member add` prints go into
        its manifest.

explain: |
  The error `member count is unequal` points to `--initial-cluster`, but etcd uses that flag only when it has no data.
  The real problem was the empty `/var/lib/etcd`. With other flags, the same loss causes
  `member … has already been bootstrapped` or `tocommit(…) is out of range`.

  A member that has lost its log and votes must not reuse its ID. Remove it and add it again. You need no backup while
  the other members have a quorum. Keep the data directory on persistent storage.
