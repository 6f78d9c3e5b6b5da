title: Repair a firewall and a slow link
summary: Find and remove the faults that a network test left on the etcd machines.
lesson: machine-faults
minutes: 8
level: 3
cluster: {topology: external}
start: |
  for i in 1 2 3; do ssh etcd-$i iptables -A INPUT -s 10.0.0.31 -p tcp --dport 2379 -j REJECT; done
fault: |
  ssh etcd-3 'iptables -A INPUT -p tcp --dport 2380 -j DROP; iptables -A OUTPUT -p tcp --dport 2380 -j DROP'
  ssh etcd-2 tc qdisc add dev eth0 root netem delay 80ms
  sleep 5

any_order: true
steps:
  - id: peers
    title: Let every member reach its peers, but keep `node01` from reaching etcd
    until: all([m.healthy for m in members])
    check: |
      for to in etcd-1 etcd-2 etcd-3; do
        for from in etcd-1 etcd-2 etcd-3; do
          [ $from = $to ] || ssh $from nc -z $to 2380 || fail "$from cannot connect to $to on port 2380"
        done
        for from in controlplane-1 controlplane-2; do
          ssh $from nc -z $to 2379 || fail "$from cannot connect to $to on port 2379"
        done
        if ssh node01 nc -z $to 2379; then fail "node01 can connect to $to on port 2379"; fi
      done
    points: 2
    hints:
      - Test each direction, for example with `ssh etcd-1 nc -vz -w 2 etcd-3 2380`.
      - >-
        `iptables -nvL` shows which rules match packets. Add `--line-numbers` to number them, and delete one with
        `iptables -D CHAIN NUMBER`.

  - id: latency
    title: Leave no etcd machine delaying or losing packets
    check: |
      for host in etcd-1 etcd-2 etcd-3; do
        if ssh $host tc qdisc show | grep -qE '(delay|loss) [0.]*[1-9]'; then fail "An etcd machine delays or loses packets"; fi
      done
    hints:
      - Compare the round-trip times with `ping`, then run `tc qdisc show` on the slow machine.

explain: >
  A member can look healthy while one direction of its peer port is still blocked, so test both directions. Delete
  individual rules: flushing the table also removes the rules that protect etcd.
