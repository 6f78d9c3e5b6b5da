title: Cause a stale read
summary: Read an outdated value from a member that has missed a write.
lesson: consistency
minutes: 7
level: 2
vary:
  item: [lamps, chairs, kettles]
cluster: {members: 3}
start: |
  etcdctl put /stock/{{item}} 10
  sleep 1
allow: {delete: "/stock/{{item}}"}

steps:
  - id: moved-on
    title: Isolate one member, and set `/stock/{{item}}` to `9` on the others
    until: partitioned and leader and str(committed("/stock/{{item}}")).strip() == "9"
    final: false
    hints:
      - "`lab partition m3` isolates m3. If it was the leader, the others need about two seconds to elect a new one."
      - Use one of the other two members as the only endpoint. For example, m1 is at `http://10.0.0.11:2379`.
    explain: >
      The committed value is now `9`, and two of the three members have it.

  - id: stale
    title: Read the stale value from the isolated member
    until: >
      partitioned and
      (any([succeeded("get", "/stock/{{item}}", m) and not m.healthy and m.rev < mod("/stock/{{item}}") for m in members]) or
      unmet("the isolated member has not returned the stale value"))
    final: false
    points: 2
    hints:
      - Use the isolated member as the endpoint. A default read fails there, because the member cannot reach a leader.
      - With `--consistency=s`, a member responds from its local data.
    explain: >
      A serializable read returns the member's local data, which can be out of date. The revision in the response header
      shows which state you read.

  - id: refused
    title: Make a linearizable read fail on the isolated member
    while: partitioned
    until: >
      any([m.up and any([not r.serializable for r in asked("get", "/stock/{{item}}", m)]) and
      unserved("get", "/stock/{{item}}", m) for m in members if not m.healthy])
    hints:
      - Run the same `etcdctl get` without `--consistency=s`. It times out after 5 seconds.
    explain: >
      A linearizable read fails instead of returning stale data.

  - id: whole
    title: Heal the network, and let the value `9` reach all three members
    until: >
      not partitioned and leader and str(committed("/stock/{{item}}")).strip() == "9" and
      all([m.healthy and m.rev == leader.rev for m in [m1, m2, m3]])
    hints:
      - Run `lab heal`, and wait a few seconds.

never:
  - when: all([m.wiped for m in machines])
    say: Every disk was wiped, which the task forbids. Start over.
    fatal: true

par: {commands: 5, unavailable: 4s}

explain: >
  Kubernetes had a similar problem: a restarted controller could read a stale list of Pods from an API server's cache
  and act on it. If a decision depends on a read, make it linearizable.
