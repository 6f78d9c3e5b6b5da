title: Catch up a member from a Raft snapshot
summary: Let a member fall behind the retained log, so that the leader must send it a snapshot.
lesson: log-replication
minutes: 8
level: 3
cluster: {members: 3, snapshot_count: 500}
start: etcdctl put name John

steps:
  - id: away
    title: Take one member down, and make it miss at least 1500 writes
    until: >
      leader and count([not m.up for m in members]) == 1 and (any([not m.up and leader.index >= m.index + 1500 for m in
      members]) or unmet("the member that is down has missed fewer than 1500 writes"))
    final: false
    hints:
      - "`lab kill follower`, then `lab load --clients 16 --writes 2000`."
    explain: >
      These members take a snapshot every 500 entries and discard old entries. The leader's log no longer has all the
      entries that the stopped member needs.

  - id: installed
    title: Bring the member back so that it receives a snapshot from the leader
    until: any([m.installed > 0 for m in members])
    points: 2
    hints:
      - Before you start the member, run `lab wait 25s` so that the others discard their old entries.
      - "`lab start all`, then wait a few seconds."
    explain: >
      The leader sends its entire database and then the log entries that follow it. This costs disk reads and network
      bandwidth.

  - id: level
    title: Let all three members catch up, and write `back`
    until: >
      leader and succeeded("put", "back") and committed("back") != None and
      all([m.healthy and m.rev == leader.rev for m in [m1, m2, m3]])
    hints:
      - "`etcdctl put back yes`"

par: {commands: 6, unavailable: 1s}

explain: >
  After a short outage, a member catches up from the log. After a long one, it needs a full copy of the database.
