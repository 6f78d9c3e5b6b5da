# yaml-language-server: $schema=../exercise.schema.json
kind: program
title: Fence a lock so that a paused holder does no damage
summary: Write a worker whose writes are rejected once it has lost its lock.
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
scenario_timeout: 2m
scenario: |
  # lease prints the lease of the lock's holder, or 0.
  lease() {
    id=$(etcdctl get /locks/report/ --prefix --sort-by CREATE --limit 1 -w fields | awk '$1 == "\"Lease\"" {print $3}')
    printf %x ${id:-0}
  }
  # intervene COMMAND lets the other worker hold the lock, and runs the command before the client continues.
  intervene() {
    : > key
    etcdctl lock /locks/report >> key 2> /dev/null &
    until [ -s key ]; do sleep 0.1; done
    cat key >> others
    echo "Its lease is gone, and the other worker holds the lock. Your worker continues."
    "$@" > /dev/null
    lab clients resume
    sleep 2
    touch continued
    : > cause
    kill $!
    echo "The other worker has released the lock."
  }

  lab clients hold request /report/ > /dev/null
  lab clients pause
  echo "Fault 1: your worker freezes, and its write to the report is delayed."
  lease=$(lease)
  echo 0 > ttl
  [ $lease != 0 ] || exit
  etcdctl lease timetolive $lease | sed 's/.*TTL(\([0-9]*\)s).*/\1/' > ttl
  [ $(cat ttl) -le 5 ] || exit
  intervene true

  # A freeze outlasts a short deadline. This fault does not, so that every client sees its comparison fail.
  page=/report/$((RANDOM % 4 + 2))
  lab clients hold request $page > /dev/null
  lab clients pause
  echo "Fault 2: your worker's lease is revoked just before its write to $page arrives."
  echo ". The worker exited after it had lost the lock; a transaction whose comparison fails returns no error" > cause
  etcdctl lease revoke $(lease) &> /dev/null
  intervene true

  # The firewalls keep the worker on one side, whichever member renews its lease. The partition outlasts etcd's request
  # timeout of 7 seconds, so that the write fails even without a deadline.
  member=$(lab clients hold request $page)
  echo "Fault 3: your worker and $member are partitioned from the others. Its write times out, and it cannot renew its lease."
  echo ". The worker exited while $member was partitioned" > cause
  firewalls() { for m in m1 m2 m3; do [ $m = $member ] || lab firewall $m 2379 $1 > /dev/null; done; }
  firewalls drop
  lab partition $member > /dev/null
  lab clients resume
  sleep 7.5
  lab until 'not keys("/locks/report/")' --timeout 10s &> /dev/null
  lab clients pause
  firewalls accept
  export ETCDCTL_ENDPOINTS=m$((${member#m} % 3 + 1)):2379
  intervene lab heal
  sleep 120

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
    until: >
      len(keys("/report/")) >= 5 or
      count([r.cause == "no-lease" for r in asked("Lock") + asked("Txn")]) < 5 or
      unmet("the worker kept trying to take the lock with a lease that had expired")
    check: |
      for n in 1 2 3 4 5; do
        etcdctl get /report/$n --keys-only | grep -q . || fail "/report/$n does not exist$(cat cause)"
      done
      unlocked=$(sh writes.sh | awk '$2 == "nobody" {print $1}' | head -n 1)
      [ -z "$unlocked" ] || fail "$unlocked was written without the lock"
    explain: A lease that has expired cannot be renewed, so the worker needs a new session.

explain: >
  A lock does not stop a process that has lost it. Make every write a transaction that compares the create revision of
  your lock key. For a resource outside etcd, send that revision as a fencing token.
