title: Place the members in failure domains
summary: Move a cluster out of a single site, so that it survives the loss of one.
lesson: placement
minutes: 12
level: 3
cluster:
  members: 3
  sites: ["east=3", "west=m4,m5", "north=m6,m7", "south=m8", "cloud=m9"]
  rtt: ["30ms", "east,west=4ms", "cloud,east=80ms", "cloud,west=80ms", "cloud,north=80ms", "cloud,south=80ms"]
start: |
  etcdctl put /config/owner platform
  sleep 5

steps:
  - id: available
    title: Make the cluster survive the loss of any one site
    until: all([survives(s) for s in sites]) and leader and all([m.healthy for m in voters])
    points: 3
    hints:
      - For each site, count the voting members outside it. They must be a majority of all voting members.
      - >-
        Add one member at a time: `etcdctl member add m4 --learner --peer-urls=http://10.0.0.14:2380`, `lab start m4`
        with the settings that it prints, and `etcdctl member promote ID`. You can also remove members.
    explain: >
      No site holds half of the voting members, which takes at least three sites.

  - id: bounded
    title: Keep writes within 100 ms after the loss of any site, whichever member is elected
    until: all([slowest_write_ms(s) <= 100 for s in sites if site(s).voters])
    points: 2
    hints:
      - >-
        Any voting member can be elected. A write takes one round trip to the leader, and one from the leader to the
        farthest member that its quorum needs.
      - Work out that sum for your most distant member as the leader.
    explain: >
      A tiebreaker is an ordinary voting member. After a failure, every write needs it, and it can become the leader.

  - id: fast
    title: Keep writes from east within 15 ms while all sites are up
    until: >
      all([survives(s) for s in sites]) and leader and
      (write_ms("east", leader) <= 15 or all([write_ms("east", m) > 15 for m in voters]) or
      unmet("the layout is fast enough, but not with " + leader.name + " in " + leader.site + " as the leader. Use `etcdctl move-leader`")) and
      write_ms("east", leader) <= 15
    points: 2
    hints:
      - The leader and a whole quorum must be close to east. `lab measure` shows the latency from each site.
      - "`etcdctl move-leader ID` transfers leadership. Its endpoints must include the current leader."
    explain: >
      A quorum within two nearby sites keeps the distant members out of the write path, as long as the leader is there
      too.

never:
  - when: sites_changed
    say: A site or a round trip was changed with `lab site`. No step passes while it differs from the task.

par: {commands: 18}

explain: >
  Availability depends only on the number of voting members in each site. Latency also depends on the distances, and on
  the leader. Three members in three sites are enough here, but five also survive a second member failure. To compare
  layouts with your own round trips, use [Test a layout](/layout/).
