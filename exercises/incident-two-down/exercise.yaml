title: "Incident: two of three members are down"
summary: Regain quorum and return to three members when one disk is intact and one is lost.
lesson: failure-scenarios
minutes: 12
level: 4
cluster: {members: 3, data: kubernetes}
start: |
  sleep 6
fault: |
  lab kill m2 m3
  lab wipe m3
  sleep 3

steps:
  - id: copied
    title: Save a snapshot of m1 in `survivor.db` before the recovery
    until: >
      saved("survivor.db") and saved("survivor.db").rev >= first.revision and
      (all([before(saved("survivor.db").at, m.changed_at) for m in machines]) or
      unmet("survivor.db was saved after a member was changed. Put your earlier snapshot there, or start over"))
    points: 2
    hints:
      - A member without quorum rejects writes, but you can still save a snapshot from it.
      - "`ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save survivor.db`"

  - id: quorum
    title: Restore quorum, and write `/incident/over`
    until: leader and committed("/incident/over") != None
    points: 2
    hints:
      - The disk of m2 is intact, as `lab status` shows.
      - "`lab start m2`, `lab until leader`, `etcdctl put /incident/over yes`"
    explain: >
      No restore was needed. The cluster has quorum again, and no acknowledged write was lost.

  - id: replaced
    title: Replace m3, and get all the data onto all three members
    until: >
      called("MemberRemove") >= 1 and members == [m1, m2, m3] and not learners and leader and
      all([m.healthy and m.rev == leader.rev for m in members])
    check: |
      etcdctl member list | grep -qF "m3, http://10.0.0.13:2380," || fail "No member named m3 has the peer URL http://10.0.0.13:2380"
    points: 4
    credit:
      - when: not m3.voter and len(voters) == 2 and leader
        points: 1
    hints:
      - m3 has lost its data, so it must join as a new member, as in [Replace a member](/reference/replace-member/).
      - >-
        Run `etcdctl member remove ID`. When m2 has been running for 6 seconds, run
        `etcdctl member add m3 --peer-urls=http://10.0.0.13:2380`.
      - "`lab start m3 --initial-cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 --initial-cluster-state=existing`"

never:
  - when: any([m.changed_at and not before(first_saved_at, m.changed_at) for m in machines])
    say: A member was started, wiped or restored before you saved a snapshot. Start over, and save it first.
    fatal: true
  - when: len(voters) == 1
    say: The cluster was reduced to one member, which discards the intact data on m2. Start over.
    fatal: true
  - when: any([restored(m) for m in machines])
    say: A member was restored from a snapshot, which creates a new cluster. Start over.
    fatal: true

par: {commands: 8, unavailable: 15s}

explain: >
  Check which disks survived before you restore a backup. Two intact disks out of three are enough to regain quorum.
