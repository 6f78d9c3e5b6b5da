kind: incident
title: Other files have filled a member's disk
lesson: machine-faults
section: fill-the-disk
minutes: 8
level: 1
incident:
  category: disk
  symptom: etcdMembersDown
  reboot: "{{host}}"
  source:
    title: "acs-engine: Kubernetes Master etcd died when running out of disk space"
    url: https://github.com/Azure/acs-engine/issues/382
  summary: >-
    A debug log filled the disk of {{host}}, and etcd exited at its next write.
  combines: [peer-port-blocked]

fault: |
  changelog "Observability: finished debugging the log shipper"
  # 20 MiB remain free: enough to edit a file, but not for a write-ahead log segment.
  ssh {{host}} 'mkdir -p /var/log/shipper; cd /var/log/shipper
    fallocate -l 20M reserve; fallocate -l 20G debug.log || true; rm reserve'

steps:
  - id: repair
    title: The disk has free space
    check: |
      etcdctl member list | grep -qF //{{ip}}: || exit 0 # the member was moved to another machine
      free=$(ssh {{host}} df -B M / | awk 'NR == 2 { print int($4) }')
      [ "$free" -ge 1024 ] || fail "{{host}} has only $free MiB of free disk space"
    hints:
      - >-
        Find the affected member with `etcdctl endpoint health`. Check whether its process is running, and read its
        log before you change anything.
      - >-
        etcd on `{{host}}` cannot write. Run `df -h` there, then `du -ah /var | sort -h | tail`.
      - >-
        Delete or truncate `/var/log/shipper/debug.log` on `{{host}}`. etcd then starts with its existing data. Do not
        delete anything under `/var/lib/etcd`.

explain: >
  etcd logged `no space left on device`, `df` showed a full filesystem, and `du` led to a log file. This differs from
  `database space exceeded`, which refers to etcd's own quota and leaves the members running. The member's data was
  intact, so it only needed free space. Put etcd on a dedicated disk, rotate logs, and alert on free space.
