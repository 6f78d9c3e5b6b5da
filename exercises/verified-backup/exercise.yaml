title: Save and verify an up-to-date snapshot
summary: Take a backup that has the latest writes, although one member has missed them.
lesson: backup-and-restore
minutes: 6
level: 2
cluster: {members: 3, data: kubernetes}
start: |
  lab until leader
  AWAY=$(lab status | awk '$3 == "follower" {print $1}' | head -n 1)
  lab partition $AWAY
  sleep 1
  LEADER=$(lab status | awk '$3 == "leader" {print $1}')
  export ETCDCTL_ENDPOINTS=http://10.0.0.1${LEADER#m}:2379
  for i in 1 2 3; do etcdctl put /registry/configmaps/shop/rollout-$i yes; done
  sleep 1

steps:
  - id: saved
    title: Save all committed data in `backup.db`
    until: saved("backup.db") and saved("backup.db").rev >= first.revision
    check: |
      etcdutl snapshot status backup.db > /dev/null || fail "backup.db is not a valid snapshot"
    points: 3
    hints:
      - A snapshot contains the data of one member, and one of the three members is behind.
      - >-
        Compare the Raft indexes in `etcdctl endpoint status`. Then run
        `ETCDCTL_ENDPOINTS=… etcdctl snapshot save backup.db`, with the endpoint of the leader.
    explain: >
      A backup job that always uses the same member silently saves stale data if that member is partitioned.

  - id: verified
    title: Verify `backup.db`
    until: >
      saved("backup.db") and (verified("backup.db") or saved("backup.db").restored) and
      saved("backup.db").rev >= first.revision
    hints:
      - "`etcdutl snapshot status backup.db -w table`"
    explain: >
      Compare the snapshot's revision with the cluster's. Backup scripts often omit this check.

  - id: copied
    title: Write the snapshot's revision to `/backups/revision`
    until: saved("backup.db") and saved("backup.db").rev >= first.revision and str(committed("/backups/revision")).strip() == str(saved("backup.db").rev)
    points: 2
    hints:
      - >-
        Read the revision from `etcdutl snapshot status backup.db -w json`. Then run
        `etcdctl put /backups/revision NUMBER` through a member that is not partitioned.

par: {commands: 7, unavailable: 1s}

explain: >
  You saved the snapshot, verified it and compared its revision with the cluster's. A complete test also restores it on
  another machine.
