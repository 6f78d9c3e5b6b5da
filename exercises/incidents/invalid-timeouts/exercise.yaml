kind: incident
title: The heartbeat interval is too long for the election timeout
lesson: elections
minutes: 8
level: 1
incident:
  category: configuration
  symptom: etcdInsufficientMembers
  reboot: ["{{host}}", "{{peer}}"]
  source:
    title: "etcd pull request 2500: verify the heartbeat and election flags"
    url: https://github.com/etcd-io/etcd/pull/2500
  summary: A heartbeat interval of 500 ms with the default election timeout kept {{host}} and {{peer}} from starting.
fault: |
  for node in {{host}} {{peer}}; do
    if [ {{topology}} = stacked ]; then
      ssh $node "sed -i '/- etcd$/a\    - --heartbeat-interval=500' {{config}}"
    else
      ssh $node 'echo ETCD_HEARTBEAT_INTERVAL=500 >> {{config}}'
      ssh $node systemctl restart --no-block etcd
    fi
  done
  changelog "Platform: started to roll out the settings from the performance review"

steps:
  - id: repair
    title: All three members are healthy
    until: all([m.voter and m.healthy for m in [m1, m2, m3]])
    hints:
      - Find out which members are running. Read why the others exited before you change any data.
      - Two members exit while validating their settings. Compare their `{{config}}` with the one on `{{third}}`.
      - >-
        Remove the heartbeat interval from `{{config}}` on `{{host}}` and `{{peer}}`, then restart both members. After
        a long outage, the API servers may be in restart back-off: wait up to five minutes, or move their manifests
        away for a few seconds.

explain: |
  Both members exited before opening their data, because the election timeout must be at least five times the
  heartbeat interval. Their data was intact, so correcting the setting restored the quorum. Restoring a backup would
  have lost writes unnecessarily.

  Change both timeouts together, and use the same values on all members. A rollout must wait for each member to become
  healthy before it restarts the next one.
