# yaml-language-server: $schema=../exercise.schema.json
version: 2
kind: program
title: Fence a lock so that a paused holder does no damage
lesson: failover-clients
section: locks-need-fencing
minutes: 25
level: 3
cluster: {members: 3}

# The other worker writes nothing, so a comparison on the report itself does not protect it.
scenario: |
  lab clients hold request /report/ > /dev/null
  lab clients pause
  touch frozen
  echo "Fault: your worker freezes just before its first write is sent."
  lab until 'keys("/locks/report/") and all([0 < ttl_of(k) and ttl_of(k) <= 5 for k in keys("/locks/report/")])' \
    --timeout 10ms &> /dev/null || exit
  touch locked

  etcdctl lock /locks/report > other &
  until [ -s other ]; do sleep 0.1; done
  echo "Its lease has expired, and the other worker holds the lock. Your worker continues."
  lab clients resume
  sleep 2
  etcdctl get /report/ --prefix --keys-only | grep . > damage
  kill $!
  echo "The other worker has released the lock."
  sleep 20

steps:
  - id: locked
    title: The worker holds the lock, with a TTL of at most 5 seconds, when it begins to write
    check: |
      [ -f frozen ] || fail "the worker wrote nothing under /report/"
      [ -f locked ] || fail "at its first write, the worker had no key under /locks/report/ with such a lease"

  - id: fenced
    title: Nothing is written under `/report/` while the other worker holds the lock
    check: |
      [ -f damage ] || fail "the worker exited before the other one released the lock"
      [ ! -s damage ] || fail "$(head -n 1 damage) was written after the worker had lost the lock"
    points: 3
    explain: The lease can expire between any check and the write. Only etcd can do both in one step.

  - id: finished
    title: The worker takes the lock again and writes all five keys
    check: |
      for n in 1 2 3 4 5; do
        revisions=$(etcdctl get /report/$n -w json | jq '.kvs[0] // empty | .create_revision, .mod_revision')
        [ -n "$revisions" ] || fail "/report/$n does not exist"
        for revision in $revisions; do
          holder=$(etcdctl get /locks/report/ --prefix --keys-only --sort-by CREATE --limit 1 --rev $revision)
          [ -n "$holder" ] && [ "$holder" != "$(cat other)" ] || fail "/report/$n was written without the lock"
        done
      done
    explain: A lease that has expired cannot be renewed, so the worker needs a new session.

explain: >
  A lock does not stop a process that has lost it. Make every write a transaction that compares the create revision of
  your lock key. For a resource outside etcd, send that revision as a fencing token.
