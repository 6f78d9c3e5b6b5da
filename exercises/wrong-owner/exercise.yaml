title: Troubleshoot an etcd service that does not start
summary: Find out why a systemd service has failed since last night's maintenance, and fix it.
lesson: start-a-member
minutes: 6
level: 2
vary:
  machine: [etcd-1, etcd-3]
cluster: {topology: external}
start: |
  sleep 3
fault: |
  ssh {{machine}} 'systemctl stop etcd; chown -R root:root /var/lib/etcd; systemctl start etcd --no-block'
  sleep 12

steps:
  - id: back
    title: Get the etcd service on `{{machine}}` healthy, with its existing data
    until: process("{{machine}}", "etcd").up and all([m.healthy for m in members])
    check: |
      expect "etcd.service on {{machine}}" active "$(ssh {{machine}} systemctl is-active etcd)"
    lasting: "{{machine}}/etcd"
    hold: 3s
    points: 2
    hints:
      - "`ssh {{machine}} journalctl -u etcd -n 20`"
      - Which user does the unit run etcd as, and who owns `/var/lib/etcd`?
    explain: >
      The unit sets `User=etcd`. After you copy, restore or repair the data directory as root, reset its ownership with
      `chown -R etcd:etcd`.

never:
  - when: any([wiped(m) > 0 or lost_database(m) for m in machines])
    say: A data directory was emptied or lost its database file, although the member's data was intact. Start over.
    costs: 1
    fatal: true
  - when: len(voters) < 3
    say: A member was removed from the cluster, so it can no longer use its existing data.
    fatal: true
  - when: any([not m.up for m in members if m.name != "{{machine}}"])
    say: One of the other two members went down, but both must keep running. Start over.
    fatal: true

par: {commands: 4}

explain: >
  A restored directory is owned by the user who restored it. That does not matter for a static Pod, which runs as root,
  but it does for a service with its own user.
