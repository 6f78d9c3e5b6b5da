title: Tune the timeouts for a stalling disk
summary: Stop needless elections in a cluster that spans three sites.
lesson: timeouts-and-disks
minutes: 10
level: 3
cluster:
  members: 3
  sites: ["east=1", "west=1", "north=1"]
  rtt: ["120ms", "east,west=60ms"]
start: |
  etcdctl put name John
  sleep 1

steps:
  - id: rolled-out
    title: Run all three members with the same new election timeout
    until: >
      (unavailable < 1 or unmet("the cluster has been without a leader for a second")) and
      all([m.election_ms != 1000 or unmet(m.name + " still has the default election timeout") for m in members]) and
      (all([m.election_ms == members[0].election_ms for m in members]) or unmet("the members have different election timeouts")) and
      leader and all([m.healthy and m.leader == leader for m in members])
    final: false
    fatal:
      when: unavailable >= 1
      say: The cluster had no leader for a second during the rollout. Start over, and stop each member gracefully.
    hints:
      - The timeout must be longer than the stall and its margin. A failover takes up to two timeouts, plus two round trips for the election.
      - Wait until `etcdctl endpoint health` succeeds, run `lab stop m1` and `lab start m1 --election-timeout=MILLISECONDS`, and repeat for m2 and m3.

  - id: stalled
    title: Keep the leader while a write to `stall` waits 2.5 s for its disk
    while: >
      (outcome("stall") == None or all([m.election_ms >= 3000 for m in members]) or
      unmet("the election timeout is too short: it must be at least 20% longer than the stall of 2.5 s")) and
      (outcome("stall") == None or
      all([m.rounded_election_ms - o.heartbeat_ms > 2500 for m in members for o in members]) or
      unmet("the heartbeat interval is too long: the rounded timeout must exceed the stall by more than one interval")) and
      leader and (leader.fsync_ms >= 2500 or unmet("a sync on the leader's disk takes less than 2.5 s")) and
      all([m.healthy for m in members])
    until: succeeded("put", "stall")
    points: 2
    hints:
      - "`lab disk leader slow 2500ms; etcdctl put stall 1; lab disk all ok`"
      - If the leader changed, the timeout is too short. Repair the disk, and roll out a longer one.
    explain: >
      The leader kept its role, but the write still waited for the disk.

  - id: failed-over
    title: Kill the leader, and get a new one within 10 seconds
    until: >
      fallen and (all([m.rounded_election_ms <= 4880 for m in members]) or
      unmet("the election timeout is too long: a failover can take two timeouts and two round trips, which is more than 10 seconds. " +
      "Get all members running, roll out a shorter timeout, and test again")) and
      (fault("kill", fallen) > 0 and fallen.why != "stopped" or unmet("the last leader that went down was not killed")) and leader and
      (fallen.why == "killed" or fallen_at + 1 < leader.elected_at and leader.elected_at <= fallen.started_at or
      unmet("the old leader was running again before a failover ended. Test again")) and
      (leader.elected_at - fallen_at <= 10 or
      unmet("the failover took more than 10 seconds, as it can after a split vote. Start the member, and test again"))
    final: false
    points: 2
    hints:
      - "`lab kill leader; lab until leader`"
      - A follower can wait for up to twice its election timeout. If that is too long, start the member, and roll out a shorter timeout.

  - id: recovered
    title: Get all three members healthy, with fast disks and a timeout that meets both requirements
    until: >
      len(voters) == 3 and leader and
      all([m.healthy and m.fsync_ms < 10 for m in members]) and
      (all([m.election_ms == members[0].election_ms for m in members]) or unmet("the members have different election timeouts")) and
      (all([m.election_ms >= 3000 and m.rounded_election_ms <= 4880 and
      m.rounded_election_ms - o.heartbeat_ms > 2500 for m in members for o in members]) or
      unmet("the election timeout no longer meets both requirements"))
    hints:
      - "`lab disk all ok; lab start all`. A member keeps the flags of its last start."

never:
  - when: count([not m.up for m in members]) > 1
    say: Two members were down or still starting at the same time. Start over.
    fatal: true
  - when: sites_changed or fault("latency") > 0
    say: You changed the network, but the task is to tune etcd for it. Start over.
    fatal: true
  - when: fault("timeouts") > 0
    say: A real etcd cannot change its timeout while it runs. Start over, and use the flag.
    fatal: true

par: {commands: 10}

explain: >
  The longest stall sets the lower limit of the election timeout, and the failover requirement sets the upper one: here, about 3000 to 4880 ms.
  The margin matters, because etcd counts the timeout in whole heartbeat intervals: 2990 ms with a heartbeat of 500 ms is only 2500 ms.
  A long heartbeat interval also uses up the margin, because the followers count from the last heartbeat before the stall.
  A value such as 3600 leaves room on both sides, and is more than the ten round trips of etcd's tuning guide. The guide suggests a heartbeat interval
  near the longest round trip, 120 ms. If no value lies between the two limits, only better storage meets both requirements.
