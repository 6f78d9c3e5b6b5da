title: Test a lock during a network partition
summary: See what happens to a lock, and to its holder, when the network splits.
lesson: leases-and-locks
minutes: 10
level: 4
cluster: {members: 3}
start: |
  cat > work.sh <<'EOF'
  echo "$1: I hold the lock $ETCD_LOCK_KEY"
  sleep $2
  echo "$1: done, I write"
  printf 'create("%s") > "0"\n\nput result %s\n\n\n' $ETCD_LOCK_KEY $1 | etcdctl txn
  EOF

steps:
  - id: held
    title: As the first worker, hold the lock `job` through m3, with a TTL of 5 seconds
    until: any([succeeded("put", k, m3) and ttl_of(k) == 5 for k in keys("job/")])
    final: false
    hints:
      - >-
        `etcdctl lock NAME COMMAND` runs a command while it holds a lock, and sets `ETCD_LOCK_KEY` for it. `work.sh` is
        in your home directory.
      - "`ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl lock --ttl=5 job -- sh work.sh first 40 > first.txt &`"
    explain: >
      The lock is a key with a lease of five seconds. `etcdctl lock` renews it as long as its command runs.

  - id: lost
    title: Partition m3, and let the first worker's lease expire
    until: partitioned and not connected(m3, m1) and not connected(m3, m2) and leases.expired >= 1
    holds_until: second
    points: 2
    hints:
      - Run `lab partition m3`, and wait for more than five seconds.
    explain: >
      The cluster has released the lock. The first worker does not know that, and keeps working.

  - id: second
    title: As the second worker, write `result` while you hold the lock
    until: partitioned and committed("result") == "second" and any([create(k) < mod("result") for k in keys("job/")])
    final: false
    points: 2
    hints:
      - "`ETCDCTL_ENDPOINTS=http://10.0.0.11:2379,http://10.0.0.12:2379 etcdctl lock --ttl=5 job -- sh work.sh second 3`"
    explain: >
      For a while, two processes acted as the holder of the same lock. No lock service can prevent that, because a
      process can be delayed or partitioned for any length of time.

  - id: fenced
    title: Heal the network, and have the first worker's write rejected, so that `result` stays `second`
    while: not partitioned
    until: >
      leader and committed("result") == "second" and len(keys("job/")) == 0 and (any([r.value == "first" and r.compares
      and r.outcome != "pending" for r in asked("put", "result")]) or
      unmet("the first worker has not attempted its write since the network was healed"))
    final: true
    points: 3
    hints:
      - Run `lab heal` and wait. The first worker writes 40 seconds after it starts.
      - If the first worker exited before you healed the network, repeat all four steps in this cluster.
    explain: >
      The first worker's transaction checked whether its lock key still existed. It did not, so nothing was written.
      Such a check is called fencing. Without it, the lock would not protect the result.

never:
  - when: committed("result") == "first"
    say: The first worker wrote the result. It should have lost the lock before its write. Start over.
    fatal: true

par: {commands: 7, unavailable: 4s}

explain: >
  A lock controls which client starts the work. To reject a result from a former lock holder, the write itself needs a
  check.
