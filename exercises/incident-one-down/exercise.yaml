title: "Incident: one of three members is down"
summary: Respond to an etcdMembersDown alert while Kubernetes still works.
lesson: failure-scenarios
minutes: 7
level: 2
cluster: {members: 3, data: kubernetes}
start: |
  sleep 1
fault: |
  lab kill follower
  sleep 2

steps:
  - id: named
    title: Write the name of the member that failed to `/incident`
    until: str(committed("/incident")).strip() in [m.name for m in [[m for m in machines if m != first.leader][0]]]
    hints:
      - Run `etcdctl endpoint health`. Two members respond, and one refuses the connection.
      - For example, if m2 is down, run `etcdctl put /incident m2`.
    explain: >
      `connection refused` means that the machine is reachable but the process is not running. The other two members
      still form a quorum.

  - id: backup
    title: Save a snapshot in `before.db` before you change any member, and keep it
    until: >
      saved("before.db") and saved("before.db").rev >= first.revision and
      (all([before(saved("before.db").at, m.changed_at) for m in machines]) or
      unmet("before.db was saved after a member was changed. Put your earlier snapshot there, or start over"))
    points: 2
    hints:
      - Another failure would stop all writes, so take a backup first. It takes only a second.
      - >-
        Use the endpoint of a running member, for example: `ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot
        save before.db`

  - id: back
    title: Get all three members healthy with all the data
    until: >
      len(members) == 3 and len(voters) == 3 and leader and
      all([m.healthy and m.applied == leader.applied for m in members])
    hold: 2s
    points: 2
    hints:
      - "`lab start all`, then wait a few seconds."
    explain: >
      The member loaded its data from disk and received the missing entries from the leader.

never:
  - when: any([m.changed_at and not before(first_saved_at, m.changed_at) for m in machines])
    say: A member was started, wiped or restored before you saved a snapshot. Start over, and save it first.
    fatal: true
  - when: version("/incident") > 2 or committed("/incident") != None and times_written("/incident") == 3
    say: "`/incident` was written too many times. Identify the member, delete the key, and write one name."
    costs: 1
  - when: not saved("before.db") and count([not m.up for m in [m1, m2, m3]]) > 1
    say: You took a healthy member down without a snapshot in `before.db`. Start over, and save it first.
    fatal: true
  - when: quorum_lost
    say: The cluster lost quorum, so the Kubernetes API is unavailable too. Keep at least two members running and connected.
    costs: 2
  - when: len(voters) < 3
    say: A member was removed, although it only needed to be started. Add it again.
    costs: 1

par: {commands: 8, unavailable: 1s}

explain: >
  With one of three members down, the cluster still works, but the next failure causes an outage.
