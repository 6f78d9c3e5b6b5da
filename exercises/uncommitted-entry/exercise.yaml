title: Create an uncommitted log entry
summary: Get an entry into a leader's log that the cluster later discards.
lesson: log-replication
minutes: 8
level: 3
cluster: {members: 3}
start: |
  etcdctl put name John
  sleep 1

steps:
  - id: proposed
    title: Isolate the leader, and leave an uncommitted entry in its log
    until: >
      partitioned and len(groups()) == 2 and asked("put", "ghost") and (any([m.index > m.commit and (m in leaders or m
      == previous) for m in groups()[-1]]) or unmet("the isolated member has no uncommitted entry in its log"))
    final: false
    hold: 500ms
    points: 2
    hints:
      - >-
        Send the write to the leader while it is isolated. Look up its address first. For example, m1 is at
        `http://10.0.0.11:2379`.
      - >-
        Run `lab partition leader`, immediately followed by a `put` with `ETCDCTL_ENDPOINTS` set to that member's
        address. The write times out after 5 seconds.
    explain: >
      Only one of the three members has the entry. In `lab status`, its LOG is ahead of its COMMIT.

  - id: replaced
    title: Let the other two members elect a leader, and write `real` through them
    while: partitioned and leader and previous
    until: succeeded("put", "real")
    hints:
      - Use one of the other two members as the only endpoint.
    explain: >
      Their logs now have a different entry at the index where the old leader stored `ghost`.

  - id: rolled-back
    title: Heal the network, so that the old leader discards the entry
    until: >
      not partitioned and any([m.truncated > 0 for m in members]) and committed("ghost") == None and committed("real")
      != None and all([m.healthy for m in members])
    points: 2
    hints:
      - "`lab heal`, then wait a few seconds."
    explain: >
      The new leader's log takes precedence, because only a member with all committed entries can win an election. The
      write to `ghost` was never acknowledged, so no guarantee is broken.

never:
  - when: any([not m.up for m in [m1, m2, m3]])
    say: A member went down, but all three must keep running. Start over.
    fatal: true
  - when: committed("ghost") != None
    say: >-
      The write to `ghost` reached a quorum and was committed, so it can no longer be discarded. Start over, send it only
      to the leader immediately after you isolate it, and write `real` before you heal the network.
    fatal: true

par: {commands: 8, unavailable: 4s}

explain: >
  A log entry is only a proposal until a leader commits it. Until then, it can be discarded.
