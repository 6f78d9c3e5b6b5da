title: Diagnose an unhealthy cluster
summary: Find two faults in a five-member cluster with etcdctl and metrics.
lesson: health
minutes: 8
level: 3
cluster: {members: 5}
start: etcdctl put name John
fault: |
  SLOW=$(lab status | awk '$3 == "follower" {print $1}' | head -n 1)
  AWAY=$(lab status | awk '$3 == "follower" {print $1}' | tail -n 1)
  lab disk $SLOW slow 600ms
  for i in 1 2 3; do etcdctl put pulse $i; done
  sleep 3
  lab partition $AWAY
  sleep 3

any_order: true
steps:
  - id: away
    title: Write the name of the member that its peers cannot reach to `/sick/away`
    until: >
      partitioned and str(committed("/sick/away")).strip() in [m.name for m in groups()[-1]] and len(groups()[-1]) == 1
      and (any([m.fsync_ms > 100 for m in members]) or unmet("the slow disk has already been repaired or removed"))
    final: false # the last step checks both answers again
    points: 2
    hints:
      - "`etcdctl endpoint health` sends each member a read that requires a quorum. One member fails it."
      - For example, if it is m4, run `etcdctl put /sick/away m4`.
    explain: >
      The member is running and accepts client connections, but cannot reach the leader. A simple port check would miss
      this fault.

  - id: slow
    title: Write the name of the member with the slow disk to `/sick/slow`
    until: >
      (any([m.fsync_ms > 100 for m in members]) or unmet("the slow disk has already been repaired")) and
      str(committed("/sick/slow")).strip() in [m.name for m in members if m.fsync_ms > 100] and partitioned
    final: false
    points: 2
    hints:
      - A member with a slow disk can still pass a health check. Time a write through each member.
      - >-
        `time ETCDCTL_ENDPOINTS=http://10.0.0.12:2379 etcdctl put x 1` writes through m2. A slow follower delays only
        the clients that connect to it.
      - "`curl -s http://m2:2379/metrics | grep fsync` shows the fsync latency of m2."
    explain: >
      A slow follower is easy to miss because commits do not wait for it. It becomes a problem when other members fail.

  - id: well
    title: Repair the two members that you named, and leave all five healthy
    until: >
      not partitioned and leader and
      all([m.healthy and m.fsync_ms < 100 and m.rev == leader.rev for m in members]) and
      len(voters) == 5 and not cut_links and
      str(committed("/sick/slow")).strip() == [m.name for m in members if m != first.leader][0] and
      str(committed("/sick/away")).strip() == [m.name for m in members if m != first.leader][-1]
    points: 2
    hints:
      - Repair the network with `lab heal`, and the disks with `lab disk all ok`.
    explain: >
      The repair took only two commands. Most of the work was the diagnosis.

never:
  - when: >
      version("/sick/slow") > 3 or committed("/sick/slow") != None and times_written("/sick/slow") == 4 or
      version("/sick/away") > 3 or committed("/sick/away") != None and times_written("/sick/away") == 4
    say: You wrote an answer more than three times. Delete the key, identify the member, and write only its name.
    costs: 2

par: {commands: 9, unavailable: 1s}

explain: >
  Health checks, endpoint status and metrics each reveal different faults. Use all three.
