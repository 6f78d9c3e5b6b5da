title: Watch keys during a leader failover
summary: Check that a watch reports the writes before and after a leader change.
lesson: watches
minutes: 6
level: 2
cluster: {members: 3}
allow:
  broken: {member: 1}

steps:
  - id: watching
    title: Watch `/jobs/`, and have the watch report a change
    until: watches_on("/jobs/")
    hints:
      - A watch runs until you stop it. Append `&` to run it in the background.
      - "`etcdctl watch /jobs/ --prefix > seen.txt &`, then `etcdctl put /jobs/1 new`."
    explain: >
      etcd streams each change over one long-lived connection.

  - id: failover
    title: Take the leader down, and let the others elect a new one
    until: fallen and not up(fallen) and leader
    final: false
    hints:
      - "`lab kill leader`, `lab until leader`"

  - id: told
    title: Write `/jobs/after` under the new leader, and have the same watch report it
    while: fallen and leader
    until: >
      succeeded("put", "/jobs/after") and (any([any([w.survived and w.told >= mod("/jobs/after") and w.from_rev <=
      mod(k) for w in watches_on(k)]) for k in keys("/jobs/") if create(k) < mod("/jobs/after")]) or
      any([w.survived and w.first_told < mod("/jobs/after") and w.told >= mod("/jobs/after") for w in watches_on("/jobs/after")]) or
      unmet("no watch has reported both a write before the failover and /jobs/after"))
    points: 2
    hints:
      - >-
        Run `etcdctl put /jobs/after new`. The first watch is still running unless you stopped it. If you paused the
        leader, the watch may need 16 seconds to move to another member.
      - >-
        `watch was canceled (etcdserver: no leader)` means that the election took too long, which is rare. Start the
        member that is down, start another watch, and take the new leader down.
    explain: >
      If the old leader was serving the watch, the client reconnected to another member and resumed after the last
      revision it had seen. No event was lost or duplicated.

  - id: before
    title: Replay all changes under `/jobs/` with a second watch
    until: >
      (all([any([w.past and not w.survived and w.from_rev <= create(k) for w in watches_on(k)]) for k in
      keys("/jobs/")]) or unmet("no second watch has replayed every change under /jobs/")) and committed("/jobs/after")
      != None
    points: 2
    hints:
      - Use `--rev` to start a watch at an earlier revision.
      - "`timeout 2s etcdctl watch /jobs/ --prefix --rev=1`"
    explain: >
      etcd retains history until it is compacted, so a disconnected controller can resume where it left off.

par: {commands: 7, unavailable: 4s}

explain: >
  Every controller in Kubernetes depends on watches like this one, through the API server.
