kind: incident
title: One member's quota is set far too low
lesson: space
section: recovering-from-nospace
minutes: 8
level: 1
incident:
  category: quota
  symptom: etcdDatabaseQuotaLowSpace
  reboot: "{{host}}"
  source:
    title: "etcd: Maintenance, space quota"
    url: https://etcd.io/docs/v3.5/op-guide/maintenance/#space-quota
  summary: >-
    The quota on {{host}} was set to 8192 bytes instead of 8192 MiB, and its alarm blocked writes on all members.

fault: |
  changelog "Platform: began rolling out the etcd settings from the capacity review"
  set_quota 8192 {{host}}
  # The first write that reaches this member raises the alarm.
  ETCDCTL_ENDPOINTS=https://{{ip}}:2379 etcdctl lease grant 5 || true

steps:
  - id: repair
    title: Every database is well below its quota
    check: |
      full=$(etcdctl endpoint status --cluster -w json |
        jq '[.[].Status | select(.dbSizeQuota > 0 and .dbSize > 0.8 * .dbSizeQuota)] | length')
      expect "Members that use more than 80% of their quota" 0 "$full"
    hints:
      - >-
        Run `etcdctl endpoint status -w table`, and compare `DB SIZE`, `IN USE` and `QUOTA` for each member. Check
        `etcdctl alarm list` too.
      - >-
        The databases are small, but `{{host}}` reports a different quota. Find the setting in `{{config}}`, and check
        its unit.
      - >-
        The quota is in bytes. Remove or correct the setting on `{{host}}`, restart that member, and then run `etcdctl
        alarm disarm`.

explain: >
  The databases had their usual size, but one member reported a quota of 8.2 kB: its setting was written in MiB, and
  etcd expects bytes. One member's `NOSPACE` alarm blocks writes in the whole cluster. Compaction and defragmentation
  cannot shrink the data that far. The alarm survives restarts, so disarm it after you correct the quota. Use the same
  quota on all members.
