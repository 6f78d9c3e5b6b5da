title: Restore a three-member cluster
summary: Restore all members of a cluster from one snapshot.
kind: exam
lesson: backup-and-restore
section: restore-the-cluster
minutes: 8
level: 3
vary:
  file: [/opt/backup/etcd-monday.db, /srv/snapshots/nightly.db]
  what: [deployments, secrets]
  key: [/restore/done, /registry-restored]
cluster: {members: 3, data: kubernetes}
start: |
  sleep 2
  mkdir -p $(dirname {{file}})
  ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save {{file}}
fault: |
  etcdctl put /registry/configmaps/shop/late "written after the backup"
  etcdctl del /registry/{{what}}/ --prefix
  sleep 1

steps:
  - id: back
    title: The keys under `/registry/` match the snapshot
    until: >
      leader and saved("{{file}}") and len(keys("/registry/")) == saved("{{file}}").keys and (all([mod(k) <=
      saved("{{file}}").rev for k in keys("/registry/")]) or
      unmet("some keys were written after the snapshot instead of being restored"))
    points: 4
    credit:
      - when: leader and keys("/registry/{{what}}/")
        points: 1
    explain: >
      Restored keys keep their original revisions. Keys that you write again get new revisions, which controllers see as
      changes.

  - id: whole
    title: Three voting members have the same data, and the old data directories still exist
    until: >
      len(voters) == 3 and leader and keys("/registry/{{what}}/") and
      all([m.healthy and m.hash == leader.hash and m.rev == leader.rev for m in voters])
    check: |
      for m in m1 m2 m3; do
        expect "Number of members in the member list of $m" 3 "$(etcdctl --endpoints $m:2379 member list | wc -l)"
        ls $m.etcd/member/snap/db $m.etcd/member/wal/*.wal > /dev/null 2>&1 ||
          fail "The old data directory $m.etcd, or a part of it, was moved or deleted"
        grep -qs 'written after the backup' $m.etcd/member/wal/*.wal || fail "The old data directory $m.etcd was overwritten"
      done
    hold: 2s
    points: 3
    credit:
      - when: leader and keys("/registry/{{what}}/") and count([m.healthy and m.rev == leader.rev for m in voters]) == 2
        points: 1
    explain: >
      Restore the same file once per member, with that member's name and peer URL and the same member list. Add a new
      `--initial-cluster-token`, so that the cluster rejects a member that starts with its old directory.

  - id: written
    title: "`{{key}}` is set to `yes` in the restored cluster"
    until: str(committed("{{key}}")).strip() == "yes" and keys("/registry/{{what}}/")
    points: 2

never:
  - when: not saved("{{file}}") or saved("{{file}}").rev >= first.revision
    say: The snapshot was moved, deleted or overwritten.
    fatal: true
  - when: any([wiped(m) for m in machines])
    say: An old data directory was wiped or moved. You would need it to roll back a failed restore.
    costs: 2

par: {commands: 9, unavailable: 30s}

explain: >
  Stop all members, restore the snapshot into a new directory for each, start them with those directories, and test a
  write. Common errors are restoring while members are running, using the same `--name` three times, and starting with
  the old directories. In the last case, the cluster is healthy but the keys are still missing.
