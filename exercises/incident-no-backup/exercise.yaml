title: "Incident: quorum loss without a backup"
summary: Bring back the Kubernetes data when only one member has a disk left.
lesson: failure-scenarios
minutes: 12
level: 4
cluster: {members: 3, data: kubernetes}
start: |
  sleep 2
fault: |
  lab kill m1 m3
  lab wipe m1
  lab wipe m3
  sleep 2

steps:
  - id: saved
    title: Before the recovery, save a snapshot of m2 in `last.db` and verify it
    until: >
      saved("last.db") and saved("last.db").rev >= first.revision and
      (all([before(saved("last.db").at, m.changed_at) for m in machines]) or
      unmet("last.db was saved after a member was changed. Put your earlier snapshot there, or start over")) and
      (before(saved("last.db").verified_at, m2.changed_at) or before(saved("last.db").restored_at, m2.changed_at) or
      unmet("last.db was not verified before the recovery"))
    points: 2
    hints:
      - >-
        The client URL of m2 is `http://10.0.0.12:2379`. A member without quorum rejects writes, but you can still save
        a snapshot from it.
      - "`ETCDCTL_ENDPOINTS=http://10.0.0.12:2379 etcdctl snapshot save last.db`, `etcdutl snapshot status last.db`"

  - id: three
    title: Make m1, m2 and m3 healthy voting members with all the data under `/registry/`
    until: >
      members == [m1, m2, m3] and not learners and leader and
      all([m.healthy and m.rev == leader.rev for m in members]) and not missing("/registry/")
    check: |
      for i in 1 2 3; do
        etcdctl member list | grep -qF "m$i, http://10.0.0.1$i:2380," || fail "The peer URL of m$i is not http://10.0.0.1$i:2380"
      done
    points: 4
    credit:
      - when: leader and len(voters) >= 1 and not missing("/registry/")
        points: 2
    hints:
      - Either restore `last.db` for all three members, or turn m2 into a single-member cluster and add the other two.
      - >-
        [Recover without a quorum](/reference/recover-without-quorum/) has the steps of a restore. Here, use `lab stop`
        and `lab start`, and the data directories `m1.etcd` to `m3.etcd`.
    explain: >
      Both methods preserve the keys and their revisions. Prefer the restore, with a new `--initial-cluster-token` and a
      revision bump.

  - id: from-now-on
    title: Save `first.db` with the write to `/incident/over` in it, and verify it
    until: >
      committed("/incident/over") != None and saved("first.db") and (verified("first.db") or saved("first.db").restored)
      and saved("first.db").rev >= create("/incident/over")
    check: |
      etcdutl snapshot status first.db > /dev/null || fail "first.db is not a valid snapshot"
    points: 2
    hints:
      - >-
        Write the key, save the snapshot, and then verify it. If you used a follower that had not yet applied the write,
        save the snapshot again.

never:
  - when: any([m.changed_at and not before(first_saved_at, m.changed_at) for m in machines])
    say: A member was started, wiped or restored before you saved a snapshot. Start over, and save it first.
    fatal: true
  - when: first_saved_at and m2.changed_at and not before(first_verified_at, m2.changed_at)
    say: m2 was started, wiped or restored before you verified the snapshot. Start over, and verify it first.
    fatal: true

par: {commands: 12, unavailable: 40s}

explain: >
  Recovery was possible only because one disk survived and was up to date. Schedule regular backups.
