kind: incident
title: A snapshot was restored on only one member
lesson: backup-and-restore
section: restore-the-cluster
minutes: 12
level: 2
incident:
  category: restore
  symptom: etcdNoLeader
  reboot: "{{host}}"
  source:
    title: "etcd: Disaster recovery, restoring a cluster"
    url: https://etcd.io/docs/v3.6/op-guide/recovery/#restoring-a-cluster
  summary: A snapshot was restored on {{host}} alone, which gave that member a different cluster ID.
fault: |
  scp /opt/backup/etcd.db {{host}}:/tmp/drill.db
  ssh {{host}} '{{stop}}; rm -rf /var/lib/etcd'
  ssh {{host}} etcdutl snapshot restore /tmp/drill.db --data-dir /var/lib/etcd --name {{host}} \
    --initial-advertise-peer-urls https://{{ip}}:2380 --initial-cluster-token drill \
    --initial-cluster {{host}}=https://{{ip}}:2380,{{peer}}=https://{{peer_ip}}:2380,{{third}}=https://{{third_ip}}:2380
  if [ {{topology}} = stacked ]; then
    ssh {{host}} '{{start}}'
  else
    ssh {{host}} 'chown -R etcd:etcd /var/lib/etcd; systemctl start --no-block etcd'
  fi
  changelog "Platform: rehearsed a runbook on {{host}}"

steps:
  - id: repair
    title: "`{{host}}` is a healthy voting member"
    until: "{{member}}.voter and {{member}}.healthy"
    hints:
      - >-
        Check whether the other members have a leader, with `etcdctl endpoint status -w table`. Then read the logs on
        both sides.
      - >-
        `{{host}}` has a different cluster ID from its peers. The two members that have a quorum hold the latest
        writes.
      - >-
        `{{host}}` must join as a new member, without the restored data, as in
        [Replace a member](/reference/replace-member/). For a static Pod, the settings that `member add` prints go into
        its manifest.

explain: |
  The network and TLS worked, but the members logged `request cluster ID mismatch`. This restore created a new cluster ID, so `{{host}}` was
  waiting for two peers that did not exist. The original cluster kept its quorum and continued to accept writes.

  Restoring the other two members as well would have discarded those writes. Replace a single member with
  `member remove` and `member add`, and rehearse restores on separate machines.
