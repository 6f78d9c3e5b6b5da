title: Expire and renew leases
summary: Let one lease expire, and keep another alive.
lesson: leases-and-locks
minutes: 6
level: 2
cluster: {members: 3}

steps:
  - id: attached
    title: Attach `session` to a 10-second lease
    until: ttl_of("session") == 10
    final: false
    hints:
      - "`etcdctl lease grant 10` creates a 10-second lease and prints its ID."
      - "`etcdctl put session open --lease=ID`"
    explain: >
      The lease is replicated to all members, so it survives a failover.

  - id: expired
    title: Wait until the lease expires, which removes `session`
    until: >
      committed("session") == None and
      (expired_after("session") > 9 or unmet("the key was removed before its 10-second lease expired. Write it again, with a new lease")) and
      (expired_after("session") < 12 or
      unmet("the lease outlived its TTL, as it does after a renewal or an election. Write the key again, with a new lease"))
    points: 2
    hints:
      - "Wait for longer than the TTL: `lab wait 15s`."
      - If you deleted the key or revoked the lease, write the key again with a new lease.
    explain: >
      The leader received no renewal and appended the lease's revocation to the log, so all members delete the key at
      the same revision.

  - id: alive
    title: Keep `worker` alive for 30 seconds with a 10-second lease
    until: >
      ttl_of("worker") == 10 and now - leased_at("worker") >= 1 and
      (succeeded("put", "worker") or unmet("you wrote worker before session expired. Write it again"))
    hold: 29s
    final: false
    points: 2
    hints:
      - "`etcdctl lease keep-alive ID` renews a lease until you stop the command."
      - "`etcdctl lease keep-alive ID > /dev/null &`, then `lab wait 31s`."
    explain: >
      Renewing a lease acts as a heartbeat. Similarly, the kubelet updates its node's Lease object every ten seconds.

par: {commands: 7}

explain: >
  A lease lets all members agree on when an unresponsive client is considered dead.
