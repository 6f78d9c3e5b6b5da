kind: incident
title: A member's database differs from the others
lesson: corruption
section: the-corrupt-alarm
minutes: 15
level: 2
incident:
  category: corruption
  symptom: api-errors
  reboot: "{{host}}"
  source:
    title: "etcd: Data Corruption"
    url: https://etcd.io/docs/v3.5/op-guide/data_corruption/
  summary: A bit flipped in the database on {{host}}, and the periodic hash check raised the CORRUPT alarm.
start: |
  etcdctl put /inventory/region eu-west
  for node in {{hosts}}; do
    if [ {{topology}} = stacked ]; then
      ssh $node "sed -i '/- etcd$/a\    - --corrupt-check-time=5s' {{config}}"
    else
      ssh $node 'echo ETCD_CORRUPT_CHECK_TIME=5s >> {{config}}'
      ssh $node systemctl restart --no-block etcd
    fi
  done
  sleep 3
  until etcdctl endpoint health && kubectl get namespace default; do sleep 1; done
fault: |
  lab disk {{host}} bitrot /inventory/region
  lab until '"CORRUPT" in alarms'

steps:
  - id: repair
    title: Every member has the correct data
    until: >
      version("/inventory/region") == 1 or wiped({{member}}) or restored({{member}}) or called("MemberRemove") or
      {{member}}.installed or unmet("the damaged key was overwritten, but the corrupt member's data was not replaced")
    check: |
      for member in {{hosts}}; do
        value=$(etcdctl --endpoints $member:2379 get /inventory/region --consistency s --print-value-only)
        expect "/inventory/region on $member" eu-west "$value"
      done
    hints:
      - >-
        Follow a request from the API server to etcd. Test etcd directly with `etcdctl endpoint health`, then read the
        API server's log with `crictl logs`.
      - >-
        Run `etcdctl alarm list`, then compare the members with `etcdctl endpoint hashkv`. If the leader is the
        corrupt member, the alarm names a healthy one.
      - >-
        The hash of `{{host}}` differs. Replace that member and disarm the alarm, as in
        [Repair corruption](/reference/repair-corruption/). For a static Pod, the settings that `member add` prints go
        into its manifest.

explain: |
  All members were running, but requests failed with `etcdserver: corrupt cluster`, and `etcdctl alarm list` showed
  `CORRUPT`, not `NOSPACE`. At the same revision and compact revision, `{{host}}` had a different hash from the other two members. Trust
  that majority: the alarm only names a member that differs from the leader.

  Disarming the alarm or disabling the check leaves the wrong data in place. Stop the corrupt member first, so that it
  cannot serve that data or send it to a peer. This cluster compares hashes every 5 seconds; in production, use an
  interval of hours.
