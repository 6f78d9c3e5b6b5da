title: Back up and restore a cluster
summary: Save a snapshot, lose all three disks, and restore the cluster.
lesson: backup-and-restore
minutes: 10
level: 3
cluster: {members: 3}
start: |
  etcdctl put /shop/apples 12
  etcdctl put /shop/pears 7
  etcdctl put /shop/plums 30
  etcdctl put /shop/plums 28
  etcdctl del /shop/pears
  sleep 1

steps:
  - id: saved
    title: Save a snapshot of all the data in `backup.db`
    until: >
      (saved("backup.db") or unmet("backup.db is missing. Move your snapshot there, or start over if it is gone"
      if any([m.wiped_at for m in machines]) else "there is no snapshot in backup.db. Save one from a single member's endpoint")) and
      saved("backup.db").rev >= first.revision
    holds_until: restored
    points: 2
    hints:
      - "`etcdctl snapshot save FILE` requires exactly one endpoint, but `ETCDCTL_ENDPOINTS` lists three."
      - "`ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save backup.db`"
    explain: >
      A snapshot contains the data that one member has applied. If that member is lagging, the snapshot is out of date.

  - id: verified
    title: Verify `backup.db` before you wipe any disk
    until: >
      saved("backup.db") and
      (any([all([before(at, m.wiped_at) for m in machines]) for at in [saved("backup.db").verified_at, saved("backup.db").restored_at]]) or
      unmet("backup.db was not verified before the wipe. Move the snapshot that you verified there, or start over"
      if any([m.wiped_at for m in machines])
      else "the members are stopped, but backup.db has not been verified. Wiping a disk now would end this attempt. Use `etcdutl snapshot status` first"
      if not any([m.up for m in members]) else "do not wipe a disk yet: backup.db has not been verified. Use `etcdutl snapshot status`, or restore it to a spare directory"))
    holds_until: lost
    hints:
      - "`etcdutl snapshot status backup.db -w table` shows the file's hash, revision and keys."
    explain: >
      `etcdutl` read the file and counted its keys. It works directly on files and does not need a running cluster.

  - id: lost
    title: Wipe the disk of every member
    until: all([wiped(m) > 0 for m in [m1, m2, m3]])
    hints:
      - Stop a member before you wipe its disk.
      - "`lab stop all`, then `lab wipe all`."
    explain: >
      The cluster's membership, log and keys are gone. Only the snapshot in your home directory remains.

  - id: restored
    title: Restore the data directory of every member from the snapshot
    # Each wipe after a member's first may have removed a restore. Any further restore went elsewhere, perhaps as a trial.
    until: >
      (not any([m.up and not restored(m) for m in [m1, m2, m3]]) or
      unmet("a member is running without the snapshot's data. Run `lab stop all` and `lab wipe all`, and restore before you start them"))
      and (all([m.wiped or restored(m) or m.starts == 0 for m in [m1, m2, m3]]) or
      unmet("a member has data that is not from the snapshot. Run `lab wipe all`, and restore each member"))
      and (all([restored(m).size == 3 for m in [m1, m2, m3] if restored(m)]) or
      unmet([m.name + " was restored as a cluster of " + str(restored(m).size) for m in [m1, m2, m3] if restored(m) and restored(m).size != 3][0] +
      ", not 3. Wipe it, and restore it with its name, its peer URL and the full `--initial-cluster`"))
      and (all([restored(a).peer_url != restored(b).peer_url for a, b in [(m1, m2), (m1, m3), (m2, m3)] if restored(a) and restored(b)]) or
      unmet("two members were restored with the same peer URL. Stop and wipe them, and restore each with its own"))
      and (all([restored(m) for m in [m1, m2, m3]]) or
      restores <= count([restored(m) for m in [m1, m2, m3]]) + wiped(m1) + wiped(m2) + wiped(m3) - 3 or
      unmet(["an earlier restore went to a directory that no member uses. Restore " + m.name + " with `--data-dir " + m.name +
      ".etcd`, its name, its peer URL and `--initial-cluster`" for m in [m1, m2, m3] if not restored(m)][0]))
      and all([restored(m) and restored(m).rev >= first.revision for m in [m1, m2, m3]])
    points: 3
    hints:
      - >-
        `etcdutl snapshot restore` creates one data directory. Run it once per member, with the same file and that
        member's name and peer URL.
      - "m1's directory is `m1.etcd` in your home directory: `etcdutl snapshot restore backup.db --name m1 --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 --initial-cluster-token restore-1 --initial-advertise-peer-urls http://10.0.0.11:2380 --data-dir m1.etcd`"
      - You can use a `for` loop over `1 2 3`, because the addresses of m1 to m3 are 10.0.0.11 to 10.0.0.13.
    explain: >
      Each directory contains the same keys and a new log that lists the three members. A new `--initial-cluster-token`
      changes the cluster ID, which keeps out any member that still has its old data.

  - id: open-again
    title: Run the three members as one cluster with the restored keys, and set `/shop/open` to `yes`
    until: >
      all([restored(m) and m.healthy for m in [m1, m2, m3]]) and
      (all([m.leader == leader for m in [m1, m2, m3]]) or
      unmet("the members are not one cluster. Stop and wipe them, and restore each with its `--name`, its peer URL and the same `--initial-cluster`"))
      and committed("/shop/pears") == None
      and succeeded("put", "/shop/open") and str(committed("/shop/open")).strip() == "yes"
    check: |
      for m in m1 m2 m3; do
        expect "Number of members in the member list of $m" 3 "$(etcdctl --endpoints $m:2379 member list | wc -l)"
        test -d $m.etcd/member || fail "$m does not use $m.etcd in your home directory"
      done
    points: 3
    hints:
      - Each restore must have listed all three members in `--initial-cluster`. Then run `lab start all`, and wait for the election.
      - "If the members do not form one cluster, run `lab stop all` and `lab wipe all`, and restore each again. For m1: `etcdutl snapshot restore backup.db --name m1 --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 --initial-cluster-token restore-1 --initial-advertise-peer-urls http://10.0.0.11:2380 --data-dir m1.etcd`"
      - "`etcdctl get /shop --prefix`, then `etcdctl put /shop/open yes`."
    explain: >
      Revisions continue from the snapshot's revision. Writes made after the snapshot are lost without any warning.

never:
  - when: any([m.wiped_at and not before(first_verified_at, m.wiped_at) for m in machines])
    say: A disk was wiped before you verified a snapshot. Start over, and save and verify one first.
    fatal: true
  - when: first_verified_at and not snapshots and all([m.wiped for m in machines])
    say: Every disk is wiped and there is no snapshot, so the data cannot be recovered. Start over.
    fatal: true

par: {commands: 9, unavailable: 30s}

explain: >
  Practice restores before you need one. Only a successful restore proves that a backup works.
