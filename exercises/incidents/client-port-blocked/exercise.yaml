kind: incident
title: A firewall blocks the API servers from the client port
lesson: ports
minutes: 12
level: 2
incident:
  category: network
  symptom: api-errors
  reboot: "{{hosts}}"
  source:
    title: "Typhoon: Fix firewall to allow etcd client traffic between controllers"
    url: https://github.com/poseidon/typhoon/pull/287
  summary: >-
    An allowlist for port 2379 on every etcd machine omitted the addresses that the API servers connect from.
  combines: [disk-full]

fault: |
  changelog "Security: closed the remaining findings of the etcd audit"
  # The range omits the loopback address, which stacked API servers use, and the external topology's control plane.
  for h in {{hosts}}; do
    ssh $h 'iptables -A INPUT -s 10.0.0.0/28 -p tcp --dport 2379 -j ACCEPT
      iptables -A INPUT -p tcp --dport 2379 -j DROP'
    save_firewall $h
  done

steps:
  - id: repair
    title: Every API server can connect to its etcd endpoints, also after a reboot
    check: |
      for node in {{control_planes}}; do apiserver_members $node; done
    hints:
      - >-
        Follow a request from the API server to etcd. Compare the error in `lab workload` with the API server's log
        and with `etcdctl endpoint health`.
      - >-
        etcd has a leader. Find `--etcd-servers` in the API server's manifest, and test exactly those addresses from a
        control plane node with `nc -vz -w 2`.
      - >-
        On every etcd machine, `iptables -nvL` allows port 2379 only from `10.0.0.0/28`. Also allow the loopback
        interface and the control plane nodes, and save the rules to `/etc/iptables/rules.v4`.

explain: >
  etcd kept its leader because port 2380 was open, but the API servers' requests timed out. The allowlist
  `10.0.0.0/28` ends at 10.0.0.15. It covers neither 127.0.0.1, which a stacked API server uses, nor separate control
  plane nodes. A health check from another address proves little: test from the client's machine, with the client's
  endpoint. Roll out firewall changes to one machine at a time.
