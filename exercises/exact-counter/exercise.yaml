# yaml-language-server: $schema=../exercise.schema.json
kind: program
title: Keep a counter exact when a write's outcome is unknown
summary: Write a client that counts correctly even when its writes time out.
lesson: failover-clients
section: writes-with-an-unknown-outcome
minutes: 25
level: 3
cluster: {members: 3}
start: etcdctl put /visits 0

# The client is paused between two faults, so that a fast one cannot finish in the gap. Faults 1 and 5 can each add 1 too
# many, and faults 2, 3, 6 and 7 can each lose 1. With as many of each, the errors of a client could cancel out.
scenario_timeout: 2m
scenario: |
  others() {
    sleep 0.3 # for the client's other requests in flight
    for n in $(seq $1); do etcdctl put /visits $(($(etcdctl get /visits --print-value-only) + 1)) > /dev/null; done
    seq $1 >> added
  }
  # Without a successful write first, the next one could be a retry that changes nothing.
  hold_new_write() {
    lab clients hold response /visits > /dev/null
    lab clients resume
    lab clients hold request /visits
  }
  # isolate pause|partition lasts until the client gets a response from another member. Any longer, and a client that takes
  # the members in turn might never get all the requests of one increment through.
  isolate() {
    other=m$((${member#m} % 3 + 1))
    lab $1 $member > /dev/null
    lab until "leader and leader != $member and $other.leader == leader" > /dev/null
    (export ETCDCTL_ENDPOINTS=$other:2379; others 1)
    lab clients resume
    timeout 30s sh -c "while [ \"\$(lab clients hold response)\" = $member ]; do lab clients resume; done" || exit
    lab clients pause
    rm stuck
  }
  restart() {
    lab kill $1
    lab until leader > /dev/null
    lab start $1
    lab until 'all([m.healthy for m in members])' > /dev/null
  }

  lab until 'version("/visits") > 2' > /dev/null
  member=$(lab clients hold response /visits)
  lab clients pause
  echo "Fault 1: $member has committed your write, and crashes before it responds."
  restart $member
  lab clients resume

  for fault in 2 3; do
    member=$(hold_new_write)
    lab clients pause
    echo "Fault $fault: $member crashes before it proposes your write, and the other client adds 1."
    restart $member
    others 1
    lab clients resume
  done

  hold_new_write > /dev/null
  lab clients pause
  echo "Fault 4: the other client adds 2 just before your write arrives."
  others 2
  lab clients resume

  member=$(hold_new_write)
  echo "Fault 5: your write is delayed on $member, and is applied just after your next request."
  touch delayed
  version=$(etcdctl get /visits -w json | jq '.kvs[0].version')
  timeout 10s lab clients hold response > /dev/null || exit
  lab clients resume
  lab clients pause
  touch survived
  lab until "version('/visits') > $version" --timeout 200ms &> /dev/null
  lab clients resume

  member=$(hold_new_write)
  lab clients pause
  echo "Fault 6: $member freezes with your write. Its connections stay open, and the other client adds 1."
  echo "while $member was frozen, the client did not move to another member" > stuck
  isolate pause
  lab resume $member
  lab until 'all([m.healthy for m in members])' > /dev/null
  lab clients resume

  member=$(hold_new_write)
  lab clients pause
  echo "Fault 7: $member is partitioned with your write. It still responds, with old data, and the other client adds 1."
  echo "while $member was partitioned, the client did not move to another member" > stuck
  isolate partition
  lab heal > /dev/null
  echo "The partition has ended."
  lab clients resume
  sleep 120

steps:
  - id: survived
    title: The client keeps writing through all seven faults
    check: |
      [ "$(etcdctl get /visits --print-value-only)" != 0 ] || fail "/visits is still 0"
      [ -f delayed ] || fail "the client stopped writing to /visits before fault 5"
      [ -f survived ] || fail "after a write got no response, the client sent no other request within 10 seconds"
      [ ! -f stuck ] || fail "$(cat stuck)"
    explain: >
      A frozen or partitioned member keeps its connections open. Every request needs a deadline, and the next try must go
      to another member.

  - id: steady
    title: Every write to `/visits` adds exactly 1
    check: |
      writes=$(etcdctl get /visits -w json | jq '(.kvs[0].version // 1) - 1')
      expect "The value of /visits after $writes writes by both clients" $writes "$(etcdctl get /visits --print-value-only)"
    explain: A comparison rejects a write that is based on an outdated read, however late it arrives.

  - id: exact
    title: The client adds exactly 20
    check: expect "Increments by your client" 20 $(($(etcdctl get /visits --print-value-only) - $(wc -l < added)))
    points: 3
    explain: Only a key that the same transaction creates can tell your write from that of another client.

explain: >
  After an error, neither retrying nor giving up is safe, and the counter's value does not show whose write it was. Give
  each operation an ID, store the ID in the same transaction, and make the transaction depend on its absence.
