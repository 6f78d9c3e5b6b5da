kind: incident
title: The data directory has the wrong owner
lesson: start-a-member
minutes: 8
level: 1
incident:
  category: disk
  symptom: etcdMembersDown
  reboot: "{{host}}"
  source:
    title: "openshift-ansible: /var/lib/etcd is owned by root, etcd won't start"
    url: https://github.com/openshift/openshift-ansible/issues/5602
  summary: >-
    A storage migration left /var/lib/etcd on {{host}} owned by root, so the etcd user could not open it.
  topologies: [external]

fault: |
  changelog "Platform: began migrating the etcd machines to new volumes"
  ssh {{host}} '{{stop}}; chown -R root:root /var/lib/etcd; {{start}}'

steps:
  - id: repair
    title: etcd runs as its own user
    check: |
      etcdctl member list | grep -qF //{{ip}}: || exit 0 # the member was moved to another machine
      expect "The user of etcd on {{host}}" etcd "$(ssh {{host}} ps aux | awk '$11 ~ /etcd$/ { print $1 }')"
    hints:
      - >-
        Find the affected member with `etcdctl endpoint health`. Check whether its process is running, and read its
        log before you change anything.
      - >-
        The log on `{{host}}` reports `permission denied`. Compare `User=` in `systemctl cat etcd` with `ls -la
        /var/lib/etcd`.
      - >-
        On `{{host}}`, run `chown -R etcd:etcd /var/lib/etcd` and restart etcd. Do not run the service as root.

explain: >
  The service exited at every start with `permission denied` for its data directory. The unit runs as `etcd`, but
  files that root copies or restores belong to root. The data was intact, so the member needed neither a restore nor a
  replacement. Copy data directories with `cp -a`, and check the member's health before you finish a maintenance task.
