title: Save a snapshot
summary: Save a snapshot of a cluster that requires client certificates.
kind: exam
lesson: backup-and-restore
section: save-and-verify-a-snapshot
minutes: 4
level: 2
vary:
  dir: [/opt/backup, /srv/snapshots]
  file: [etcd-monday.db, before-upgrade.db]
  key: [/audit/snapshot-revision, /backups/latest]
cluster: {members: 3, data: kubernetes, tls: true}
start: sleep 2
any_order: true

steps:
  - id: saved
    title: "`{{dir}}/{{file}}` contains all committed data, and no member was stopped"
    until: >
      saved("{{dir}}/{{file}}") and saved("{{dir}}/{{file}}").rev >= first.revision and
      all([m.up and m.starts == 0 for m in members])
    check: |
      etcdutl snapshot status {{dir}}/{{file}} > /dev/null || fail "{{dir}}/{{file}} is not a valid snapshot"
    points: 3
    credit:
      - when: any([s.rev >= first.revision for s in snapshots])
        points: 1
    explain: >
      A snapshot comes from one member, so `snapshot save` requires exactly one endpoint. The directory must exist, and
      the client needs all three TLS options.

  - id: verified
    title: "`{{dir}}/{{file}}` is verified"
    until: >
      saved("{{dir}}/{{file}}") and (verified("{{dir}}/{{file}}") or saved("{{dir}}/{{file}}").restored) and
      saved("{{dir}}/{{file}}").rev >= first.revision
    points: 2
    credit:
      - when: any([s.verified for s in snapshots])
        points: 1
    explain: >
      `etcdutl snapshot status` reads the file, although only a restore verifies its checksum. `etcdctl snapshot status` was removed in 3.6:
      it now prints help text and exits with status 0 without verifying anything.

  - id: recorded
    title: "`{{key}}` contains the snapshot's revision"
    until: saved("{{dir}}/{{file}}") and saved("{{dir}}/{{file}}").rev >= first.revision and str(committed("{{key}}")).strip() == str(saved("{{dir}}/{{file}}").rev)
    points: 2
    explain: >
      Use the revision stored in the file. The cluster's revision increases with every write, including this one.

never:
  - when: any([not m.up for m in [m1, m2, m3]])
    say: A member was stopped. Taking a snapshot does not require that.
    fatal: true
  - when: missing("/registry/")
    say: A key under `/registry/` was deleted or changed.
    costs: 3

par: {commands: 5, unavailable: 1s}

explain: >
  Create the directory, pass the three TLS options and one endpoint, and verify the file after you save it.
