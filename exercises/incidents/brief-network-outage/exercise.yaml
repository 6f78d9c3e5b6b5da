kind: incident
title: A member lost its network link briefly and has reconnected
lesson: quorum-and-partitions
minutes: 12
level: 2
incident:
  category: network
  symptom: etcdMembersDown
  source:
    title: "etcd: Failure modes, network partition"
    url: https://etcd.io/docs/v3.5/op-guide/failures/#network-partition
  summary: >-
    The network link of {{host}} was down while a switch restarted. The member rejoined automatically.
  response: wait

fault: |
  changelog "Data center: switch firmware updates in one rack today"
  ssh {{host}} 'logger -t kernel "eth0: Link is Down"; ip link set eth0 down
    for i in $(seq 40); do lab alerts | grep etcdMembersDown | grep -qi firing && break; sleep 1; done
    ip link set eth0 up; logger -t kernel "eth0: Link is Up - 10Gbps/Full"'

steps:
  - id: repair
    title: The member has rejoined, and the quorum was left alone
    until: all([m.healthy for m in members])
    hints:
      - >-
        Find the affected member with `etcdctl endpoint health`. Check whether its process is running, and read its
        log before you change anything.
      - >-
        An alert describes the recent past. Check whether the errors are still occurring, and read `journalctl -k` on
        `{{host}}`.
      - >-
        The link of `{{host}}` went down and came back. Confirm that all members are healthy and have about the same
        Raft index, then name the cause without changing anything.

never:
  - when: quorum_lost
    say: The cluster had a working quorum, and your intervention broke it.
    fatal: true
  - when: len(voters) < 3 or any([wiped(m) > 0 for m in machines])
    say: A member was removed or its data was deleted, although it needed no repair.
    fatal: true

explain: >
  The kernel log showed the link going down and coming back, and the etcd process never restarted. The other two
  members kept the quorum, and the isolated member caught up automatically. An alert can outlast its cause because it
  is calculated over a time window. Check the current state before you act: restarting or replacing members would only
  have added risk.
