title: "Incident: some API servers report errors"
summary: Work out which side of a network partition can still serve clients.
lesson: failure-scenarios
minutes: 8
level: 3
cluster: {members: 5, data: kubernetes}
start: |
  sleep 1
fault: |
  OLD=$(lab status | awk '$3 == "leader" {print $1}')
  MATE=$(lab status | awk '$3 == "follower" {print $1}' | head -n 1)
  lab partition $OLD,$MATE
  for m in $OLD $MATE; do echo $m | sha256sum; done > /tmp/.minority-sums
  lab until 'leader and leader != '$OLD

steps:
  - id: serving
    title: Write `/incident/side` during the partition
    while: partitioned
    until: succeeded("put", "/incident/side")
    points: 2
    hints:
      - One side has three of the five members. Use `ETCDCTL_ENDPOINTS` to query one member at a time.
      - Only members on the majority side pass `etcdctl endpoint health`.
    explain: >
      API servers that connect to the majority side work. Those that connect only to the minority side fail.

  - id: minority
    title: Write the name of a member on the minority side to `/incident/minority`
    until: partitioned and str(committed("/incident/minority")).strip() in [m.name for m in groups()[-1]] and len(groups()[-1]) == 2
    final: false # the partition ends, and the last step checks the answer again
    points: 2
    hints:
      - Write the member's name, such as `m4`, through a member on the majority side.

  - id: whole
    title: Repair the network, and get all five members caught up
    until: >
      not partitioned and not cut_links and leader and
      all([m.healthy and m.applied == leader.applied for m in members])
    check: |
      answer=$(etcdctl get /incident/minority --print-value-only | tr -d ' \t\n')
      [ ! -f /tmp/.minority-sums ] || grep -qxF "$(echo "$answer" | sha256sum)" /tmp/.minority-sums ||
        fail "/incident/minority no longer names a member that was on the minority side"
    hold: 2s
    points: 2
    hints:
      - "`lab heal`. Restarting members does not repair a network."

never:
  - when: succeeded("put", "/incident/side") and succeeded("delete", "/incident/side") and committed("/incident/side") == None
    say: You deleted the key `/incident/side`, which the task requires. Write it again.
  - when: any([m.starts > 0 for m in members])
    say: A member was restarted, which the task does not allow. Start over.
    fatal: true
  - when: len(voters) < 5
    say: A member was removed, which the task does not allow. Start over.
    fatal: true
  - when: >
      version("/incident/minority") > 3 or
      committed("/incident/minority") != None and times_written("/incident/minority") == 4
    say: "`/incident/minority` was written too many times. Identify the member, delete the key, and write one name."
    costs: 1

par: {commands: 8, unavailable: 1s}

explain: >
  During a partition, repair the network and leave etcd alone. The members catch up automatically.
