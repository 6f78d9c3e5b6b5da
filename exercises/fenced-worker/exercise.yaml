# yaml-language-server: $schema=../exercise.schema.json
version: 2
kind: program
title: Fence a lock so that a paused holder does no damage
lesson: failover-clients
section: locks-need-fencing
minutes: 25
level: 3
cluster: {members: 3}

# writes.sh prints each write to the report, with the key that held the lock. A transaction may write and also take or
# release the lock, so the holder is the one before the write, or else the one after it.
start: |
  cat > writes.sh << 'EOF'
  holder() { etcdctl get /locks/report/ --prefix --keys-only --sort-by CREATE --limit 1 --rev $1 | grep .; }
  written() { etcdctl get $1 --rev $2 -w json | jq '.kvs[0].mod_revision // empty'; }
  for key in $(etcdctl get /report/ --prefix --keys-only); do
    revision=$(written $key 0)
    while [ -n "$revision" ]; do
      echo $key $(holder $((revision - 1)) || holder $revision || echo nobody)
      revision=$(written $key $((revision - 1)))
    done
  done
  EOF

# The other worker writes nothing, so a comparison on the report itself does not protect it.
scenario: |
  freeze() {
    lab clients hold request $2 > /dev/null
    lab clients pause
    echo "Fault $1: your worker freezes, and its write to $3 is delayed."
  }
  intervene() {
    : > key
    etcdctl lock /locks/report >> key &
    until [ -s key ]; do sleep 0.1; done
    cat key >> others
    echo "Its lease has expired, and the other worker holds the lock. Your worker continues."
    lab clients resume
    sleep 2
    touch continued
    kill $!
    echo "The other worker has released the lock."
  }

  freeze 1 /report/ "the report"
  lease=$(etcdctl get /locks/report/ --prefix --sort-by CREATE --limit 1 -w fields | awk '$1 == "\"Lease\"" {print $3}')
  echo 0 > ttl
  [ "${lease:-0}" != 0 ] || exit
  etcdctl lease timetolive $(printf %x $lease) | sed 's/.*TTL(\([0-9]*\)s).*/\1/' > ttl
  [ $(cat ttl) -le 5 ] || exit
  intervene

  page=/report/$((RANDOM % 4 + 2))
  freeze 2 $page $page
  intervene
  sleep 60

steps:
  - id: locked
    title: The worker holds the lock, with a TTL of at most 5 seconds, when it begins to write
    check: |
      [ -f ttl ] || fail "the worker wrote nothing under /report/"
      [ $(cat ttl) != 0 ] || fail "at its first write, the worker had no key with a lease under /locks/report/"
      [ $(cat ttl) -le 5 ] || fail "the TTL is $(cat ttl) seconds"

  - id: fenced
    title: Nothing is written under `/report/` while the other worker holds the lock
    check: |
      late=$(sh writes.sh | while read key holder; do if grep -qsxF "$holder" others; then echo $key; fi; done | head -n 1)
      [ -z "$late" ] || fail "$late was written after the worker had lost the lock"
      [ -f continued ] || fail "the worker exited before the other one released the lock"
    points: 3
    explain: The lease can expire between any check and the write. Only etcd can do both in one step.

  - id: finished
    title: The worker takes the lock again and writes all five keys
    check: |
      for n in 1 2 3 4 5; do
        etcdctl get /report/$n --keys-only | grep -q . || fail "/report/$n does not exist"
      done
      unlocked=$(sh writes.sh | awk '$2 == "nobody" {print $1}' | head -n 1)
      [ -z "$unlocked" ] || fail "$unlocked was written without the lock"
    explain: A lease that has expired cannot be renewed, so the worker needs a new session.

explain: >
  A lock does not stop a process that has lost it. Make every write a transaction that compares the create revision of
  your lock key. For a resource outside etcd, send that revision as a fencing token.
