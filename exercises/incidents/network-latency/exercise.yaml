kind: incident
title: High network latency between members
lesson: machine-faults
section: add-latency
minutes: 8
level: 1
incident:
  category: network
  symptom: api-slow
  reboot: "{{host}}"
  source:
    title: "etcd: Tuning, time parameters"
    url: https://etcd.io/docs/v3.5/tuning/#time-parameters
  summary: >-
    A traffic control rule left over from a test delayed every packet from the leader, {{host}}, by 200 ms.
  combines: [fragmented-database]

start: |
  make_leader {{ip}}
fault: |
  changelog "Platform: finished the capacity tests for the second region"
  install_service {{host}} region-test "Second region test profile" oneshot <<'END'
  tc qdisc replace dev eth0 root netem delay 200ms
  END

steps:
  - id: repair
    title: No etcd machine delays packets, also after a reboot
    check: |
      for ip in $(etcdctl member list | grep -oE '[0-9.]+:2380' | cut -d: -f1); do
        if ssh $ip tc qdisc show | grep -qE 'delay [0.]*[1-9]'; then fail "$ip still delays packets"; fi
      done
    hints:
      - >-
        A write waits for the network and for the disks of a quorum. Find the leader, and compare the members' peer
        round-trip times and fsync durations on the dashboard.
      - >-
        The disks are fast. Run `ping -c 5` between each pair of etcd machines, and find the machine that the slow
        paths share.
      - >-
        `tc qdisc show` on `{{host}}` shows a delay. Remove it with `tc qdisc del dev eth0 root`, and disable
        `region-test.service`, which adds it at boot.

explain: >
  Every write and every linearizable read needs a round trip from the leader to a follower. The peer round-trip time
  was high while fsync stayed fast, and `ping` showed a constant delay without loss. Moving the leader helps most
  requests, but the slow member is needed again as soon as another one fails. Give test settings an expiry, and alert
  on the peer round-trip time.
