title: Find an unreachable member
summary: Identify the member that clients can reach but its peers cannot.
lesson: ports
minutes: 6
level: 2
cluster: {members: 3}
start: |
  etcdctl put name John
  sleep 2
fault: |
  lab firewall follower 2380 drop
  sleep 8

steps:
  - id: found
    title: Write the name of the member whose peer port is blocked to `/closed`
    until: any([not m.peer_port for m in members]) and str(committed("/closed")).strip() in [m.name for m in members if not m.peer_port]
    final: false
    points: 2
    hints:
      - The member still accepts connections on port 2379. Send it a request that needs a quorum.
      - >-
        Run `etcdctl endpoint health`, or query each member with a command like `curl -s http://m1:2379/health`.
        `etcdctl endpoint status` shows which member is behind.
      - >-
        For example, `ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl put /closed m2` writes the answer `m2` through m3.
    explain: >
      Port 2379 is for clients, and port 2380 is for peers. With port 2380 blocked in both directions, a member keeps running but receives
      no heartbeats or log entries.

  - id: open
    title: Open the port, and let the member named in `/closed` catch up
    until: >
      all([m.peer_port for m in members]) and leader and
      all([m.healthy and m.applied == leader.applied for m in members]) and
      str(committed("/closed")).strip() == [m.name for m in machines if m != first.leader][0]
    points: 2
    hints:
      - For example, `lab firewall m2 2380 accept` opens the port on m2.

never:
  - when: version("/closed") > 2 or committed("/closed") != None and times_written("/closed") == 3
    say: You wrote /closed more than twice. Delete the key, identify the member, and write only its name.
    costs: 1

par: {commands: 6, unavailable: 1s}

explain: >
  Clients notice this failure only when they use the affected member. Monitor each member individually.
