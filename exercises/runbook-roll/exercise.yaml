title: "Runbook: perform a rolling restart under load"
summary: Write a script that restarts every member while clients keep reading and writing.
kind: runbook
lesson: upgrades
minutes: 15
level: 4
cluster: {members: 3}
start: |
  (n=0; while sleep 0.3; do n=$((n+1)); etcdctl --command-timeout=5s put /clients/counter $n; done) > /dev/null 2>&1 &
  (while sleep 0.4; do etcdctl --command-timeout=5s get /clients/counter; done) > /dev/null 2>&1 &
  sleep 8
  [ $(( $(date +%s%N | cut -c 10-14 | sed 's/^0*//;s/^$/0/') % 2 )) = 0 ] && lab disk follower slow 60ms
  sleep 1
allow:
  change: [/clients/counter]

steps:
  - id: restarted
    title: Every member was restarted
    until: all([m.starts > 0 and m.up for m in members])
    points: 2
    hints:
      - The seed determines which member is the leader and whether a disk is slow.

  - id: well
    title: All three members have caught up, with less than half a second without a leader
    until: >
      len(voters) == 3 and leader and all([m.up and m.starts > 0 and m.applied >= leader.applied - 3 for m in members])
      and unavailable < 0.5
    hold: 2s
    points: 3
    hints:
      - "`lab stop` lets the leader transfer leadership before it exits. `lab kill` does not."
      - Wait for each member to catch up before you stop the next. The time this takes varies.

never:
  - when: quorum_lost
    say: Two members were down or still starting at the same time.
    fatal: true
  - when: unavailable >= 0.5
    say: The cluster has had no leader for half a second in total. Do not kill the leader.
    fatal: true

par: {commands: 40, unavailable: 500ms}

explain: >
  A fixed delay that works with ten seeds can fail with the next. Poll until the member has caught up.
