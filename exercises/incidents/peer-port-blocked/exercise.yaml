kind: incident
title: A firewall blocks the peer port
lesson: machine-faults
section: block-the-peer-port
minutes: 8
level: 1
incident:
  category: network
  symptom: etcdNoLeader
  reboot: "{{host}}"
  source:
    title: "etcd: health check for peer could not connect"
    url: https://github.com/etcd-io/etcd/issues/8377
  summary: >-
    Firewall rules on {{host}} dropped traffic to port 2380 in both directions.

fault: |
  changelog "Security: applied the new host baseline to a first machine"
  ssh {{host}} 'for chain in INPUT OUTPUT; do
    iptables -A $chain -p tcp -m multiport --dports 2375,2376,2380 -m comment --comment "unused ports" -j DROP
  done'
  save_firewall {{host}}

steps:
  - id: repair
    title: Peers can connect in both directions, also after a reboot
    check: |
      etcdctl member list | grep -qF //{{ip}}: || exit 0 # the member was moved to another machine
      ssh {{third}} nc -z {{ip}} 2380 || fail "{{third}} cannot connect to {{host}} on port 2380"
      ssh {{host}} nc -z {{third_ip}} 2380 || fail "{{host}} cannot connect to {{third}} on port 2380"
    hints:
      - >-
        Find the affected member with `etcdctl endpoint health`. Check whether its process is running, and read its
        log before you change anything.
      - >-
        etcd on `{{host}}` cannot reach its peers. Compare `ping` with `nc -vz -w 2 HOST 2380`, in both directions.
      - >-
        `iptables -nvL --line-numbers` on `{{host}}` shows two rules that drop port 2380. Delete both, then save the
        result to `/etc/iptables/rules.v4`, which `firewall.service` loads at boot.

explain: >
  The member kept running but had no leader, and connections to its peer port timed out while `ping` and `ssh` worked.
  A timeout on one port points to a firewall: a stopped process refuses the connection, and a certificate problem
  produces a TLS error. The counters in `iptables -nvL` identify the rule. Repair both directions and the saved rules,
  and test ports 2379 and 2380 after every firewall change.
