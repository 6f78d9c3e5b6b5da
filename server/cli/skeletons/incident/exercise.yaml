# yaml-language-server: $schema=../exercise.schema.json
kind: incident
title: TITLE
lesson: machine-faults
minutes: 8
level: 1
incident:
  category: configuration
  symptom: api-errors
  summary: The etcd unit was stopped and disabled on {{host}} and {{peer}}.
  topologies: [external]
  reboot: ["{{host}}", "{{peer}}"] # the repair must survive their reboots
  source: {title: "etcd: Failure modes", url: "https://etcd.io/docs/v3.6/op-guide/failures/"}

# The lab waits for the symptom, and then pages the learner.
fault: |
  for h in {{host}} {{peer}}; do ssh $h systemctl disable --now etcd; done
  changelog "Removed unused services"

# Every incident requires a healthy cluster. This step only checks that the cause is gone.
steps:
  - id: repair
    title: etcd runs as a service
    check: |
      for h in {{hosts}}; do expect "etcd.service on $h" active "$(ssh $h systemctl is-active etcd)"; done
    hints:
      - Find out which members respond, and then examine one that does not.
      - "`ssh {{host}} systemctl status etcd`"

explain: >
  Describe the evidence, how to tell this cause from similar ones, and how to prevent it.
