kind: incident
title: A member's write-ahead log is corrupt
lesson: replace-a-member
section: remove-the-old-member-then-add-the-new-one
minutes: 12
level: 2
incident:
  category: corruption
  symptom: etcdMembersDown
  reboot: "{{host}}"
  source:
    title: "etcd issue 11488: walpb: crc mismatch after a hard reboot"
    url: https://github.com/etcd-io/etcd/issues/11488
  summary: Faulty storage damaged the write-ahead log on {{host}}, and etcd could not read it after a restart.
fault: |
  ssh {{host}} '{{stop}}'
  lab disk {{host}} corrupt
  ssh {{host}} '{{start}}'

steps:
  - id: repair
    title: "`{{host}}` is a healthy voting member"
    until: "{{member}}.voter and {{member}}.healthy"
    hints:
      - >-
        Compare `etcdctl member list` with `etcdctl endpoint health`. Then read the log of any member that does not
        respond.
      - "`{{host}}` cannot read its own write-ahead log (WAL). The other members have a complete copy of the data."
      - >-
        `{{host}}` must join as a new member, without the damaged data, as in
        [Replace a member](/reference/replace-member/). For a static Pod, the settings that `member add` prints go into
        its manifest.

explain: |
  The member exited at every start with `walpb: crc mismatch`. Its files existed and the disk had free space, but a
  record in the write-ahead log (WAL) failed its checksum. etcd can repair an incomplete last record, but not a
  damaged one.

  Do not delete WAL files to make a member start: it would forget entries that it has acknowledged. Replace the
  member, and check that the storage honors `fsync` before you rely on it again.
