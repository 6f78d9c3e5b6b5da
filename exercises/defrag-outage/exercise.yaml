title: Defragment without an outage
summary: Reproduce the outage that a maintenance script causes, and then reclaim the space safely.
lesson: space
minutes: 8
level: 3
cluster: {members: 3}
start: |
  lab load --clients 4 --writes 120 --size 60000
  lab load --clients 4 --writes 40 --size 60000
  etcdctl put config production
  for m in m1 m2 m3; do lab disk $m slow 200ms; done
  cat > defrag-all.sh <<'EOF'
  for member in 10.0.0.11 10.0.0.12 10.0.0.13; do
    ETCDCTL_ENDPOINTS=$member:2379 etcdctl defrag --command-timeout 1m &
  done
  wait
  EOF

steps:
  - id: outage
    title: Make a read of `config` fail while all three members are defragmenting
    while: all([m.defragmenting for m in members])
    until: unserved("get", "config")
    hints:
      - Run `sh defrag-all.sh &`, and then `etcdctl get config`.
    explain: >
      All members are running and the cluster has a leader, but a member serves no requests while it rewrites its
      database.

  - id: compacted
    title: Compact the history up to the latest revision
    until: compacted >= first.revision
    hints:
      - Run `wait` first, so that no member is still defragmenting.
      - "`etcdctl compaction $(etcdctl get config -w json | jq .header.revision)`"
    explain: >
      The script freed almost nothing, because old revisions stay in use until they are compacted.

  - id: defragmented
    title: Defragment each member after the compaction, and leave all three healthy
    until: all([m.defragmented and m.healthy and not m.defragmenting for m in [m1, m2, m3]])
    points: 3
    hints:
      - The script showed how long one member takes. By default, `etcdctl` waits only five seconds.
      - "`etcdctl defrag --cluster --command-timeout 1m`"
    explain: >
      `etcdctl defrag` waits for each member before it starts the next, but only until `--command-timeout`. A member
      continues after its client has given up, so a short timeout makes the defragmentations overlap.

never:
  - when: compacted and count([m.defragmenting or not m.up for m in members]) > 1
    say: After the compaction, two members were defragmenting or down at the same time. Start over.
    fatal: true

par: {commands: 6}

explain: >
  Defragmentation takes longer the more data is in use and the slower the disk is. Defragment one member at a time, with
  a timeout well above that duration, so that clients can use the other members.
