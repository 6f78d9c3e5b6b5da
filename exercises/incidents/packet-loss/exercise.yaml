kind: incident
title: Packet loss between members
lesson: slow-disks
section: network-latency
minutes: 12
level: 2
incident:
  category: network
  symptom: api-slow
  reboot: ["{{host}}", "{{third}}"]
  source:
    title: "etcd: Leader reelections triggered by broken follower in healthy cluster"
    url: https://github.com/etcd-io/etcd/issues/9563
  summary: >-
    A traffic control rule left over from a drill dropped 30% of the packets from {{host}} and {{third}}.

start: |
  make_leader {{ip}}
fault: |
  changelog "Platform: completed the quarterly resilience drill"
  for h in {{host}} {{third}}; do
    install_service $h drill-profile "Resilience drill profile" oneshot <<'END'
  tc qdisc replace dev eth0 root netem loss 30%
  END
  done

steps:
  - id: repair
    title: No etcd machine drops packets, also after a reboot
    check: |
      for ip in $(etcdctl member list | grep -oE '[0-9.]+:2380' | cut -d: -f1); do
        if ssh $ip tc qdisc show | grep -qE 'loss [0.]*[1-9]'; then fail "$ip still drops packets"; fi
      done
    hints:
      - >-
        A write waits for the network and for the disks of a quorum. Find the leader, and compare the members' peer
        round-trip times and fsync durations on the dashboard.
      - >-
        The disks are fast, and request latency varies widely. Send enough packets to each etcd machine to see a
        pattern: `ping -q -c 50 -i 0.1 HOST`.
      - >-
        `tc qdisc show` reports loss on `{{host}}` and `{{third}}`. On both, run `tc qdisc del dev eth0 root` and
        disable `drill-profile.service`, which adds the rule at boot.

explain: >
  TCP retransmits lost packets, so loss appears as erratic latency and sometimes as an election. The replies to `ping`
  were fast, but some were missing; with high latency, all of them arrive late. Two machines were affected, so every
  quorum included one of them and moving the leader could not help. Check every machine before you stop looking, and
  monitor TCP retransmissions.
