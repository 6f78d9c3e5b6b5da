# yaml-language-server: $schema=../exercise.schema.json
version: 2
kind: program
title: Keep a counter exact when a write's outcome is unknown
lesson: failover-clients
section: writes-with-an-unknown-outcome
minutes: 25
level: 3
cluster: {members: 3}
start: etcdctl put /visits 0

# The client is paused between two faults, so that a fast one cannot finish in the gap.
scenario: |
  visits() { etcdctl get /visits --print-value-only; }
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

  member=$(lab clients hold request /visits)
  lab clients pause
  echo "Fault 2: $member crashes before it proposes your write, and the other client adds 1."
  restart $member
  sleep 0.3 # for the client's other requests in flight
  etcdctl put /visits $(($(visits) + 1)) > /dev/null
  lab clients resume

  member=$(lab clients hold request /visits)
  echo "Fault 3: your write is delayed on $member, and is applied after your next one."
  touch delayed
  lab until "version('/visits') > $(etcdctl get /visits -w json | jq '.kvs[0].version')" --timeout 10s &> /dev/null || exit
  lab clients resume
  touch survived
  sleep 30

steps:
  - id: survived
    title: The client keeps writing through all three faults
    check: |
      [ -f delayed ] || fail "the client stopped writing to /visits before the third fault"
      [ -f survived ] || fail "the client wrote nothing for 10 seconds after a request got no response"
    explain: Every request needs a deadline, because a member can stay connected and never respond.

  - id: steady
    title: Every write to `/visits` adds exactly 1
    check: |
      writes=$(etcdctl get /visits -w json | jq '(.kvs[0].version // 1) - 1')
      expect "The value of /visits after $writes writes" $writes "$(etcdctl get /visits --print-value-only)"
    explain: A comparison rejects a write that is based on an outdated read, however late it arrives.

  - id: exact
    title: The client adds exactly 20
    check: expect "Increments by your client" 20 $(($(etcdctl get /visits --print-value-only) - 1))
    points: 3
    explain: Only a key that the same transaction creates can tell your write from that of another client.

explain: >
  After an error, neither retrying nor giving up is safe, and the counter's value does not show whose write it was. Give
  each operation an ID, store the ID in the same transaction, and make the transaction depend on its absence.
