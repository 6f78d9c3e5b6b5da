title: Back up etcd
summary: Save an etcd snapshot on a kubeadm node before an upgrade.
kind: exam
lesson: exam-practice
section: save-and-verify-a-snapshot
minutes: 4
level: 2
vary:
  dir: [/opt/backup/etcd, /srv/snapshots]
  file: [before-upgrade.db, etcd-monday.db]
  old: [etcd-sunday.db, last-week.db]
cluster: {topology: kubeadm}
start: |
  mkdir -p /var/backups
  etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /var/backups/{{old}}
  sleep 5

any_order: true
steps:
  - id: saved
    title: "`{{dir}}/{{file}}` contains all committed data"
    until: saved("{{dir}}/{{file}}") and saved("{{dir}}/{{file}}").rev >= first.revision
    check: |
      etcdutl snapshot status {{dir}}/{{file}} || fail "{{dir}}/{{file}} on controlplane is not a valid snapshot"
    points: 3
    credit:
      - when: any([s.rev >= first.revision for s in snapshots])
        points: 1
    explain: >
      On a kubeadm node, etcd requires a client certificate signed by its own CA, which is in
      `/etc/kubernetes/pki/etcd`. `etcdctl` does not create directories.

  - id: verified
    title: "`{{dir}}/{{file}}` has been verified"
    until: >
      saved("{{dir}}/{{file}}") and saved("{{dir}}/{{file}}").rev >= first.revision and (any([s.verified or s.restored
      for s in snapshots if s.at == saved("{{dir}}/{{file}}").at]) or unmet("the snapshot has not been verified"))
    points: 2
    credit:
      - when: any([(s.verified or s.restored) and s.rev >= first.revision for s in snapshots])
        points: 1
    explain: >
      `snapshot status` and a trial restore both read the file, but only a restore verifies its checksum. `Snapshot saved` only means that
      it was written.

never:
  - when: not m1.up
    say: etcd was stopped, which made the API unavailable. A snapshot does not require downtime.
    costs: 2
    fatal: true

par: {commands: 4}

explain: >
  Create the directory, save the snapshot and verify it. Set `ETCDCTL_CACERT`, `ETCDCTL_CERT` and `ETCDCTL_KEY` to avoid
  repeating the certificate flags.
