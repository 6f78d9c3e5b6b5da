title: Troubleshoot a member that is down after a reboot
summary: Find out why a member did not return after a kernel update, and prevent a repeat.
lesson: start-a-member
minutes: 5
level: 2
vary:
  machine: [etcd-2, etcd-3]
cluster: {topology: external}
start: |
  sleep 3
fault: |
  ssh {{machine}} systemctl disable etcd
  ssh {{machine}} reboot
  sleep 20

steps:
  - id: running
    title: Get all three members healthy
    until: all([m.healthy for m in [m1, m2, m3]]) and process("{{machine}}", "etcd").up
    hold: 2s
    points: 1
    hints:
      - "`ssh {{machine}} systemctl status etcd`"

  - id: again
    title: Make the member on `{{machine}}` start automatically after a reboot
    until: machine("{{machine}}").boots > 0 and process("{{machine}}", "etcd").at_boot and all([m.healthy for m in members])
    lasting: "{{machine}}"
    hold: 5s
    points: 2
    hints:
      - "`systemctl start` starts a unit now. `systemctl enable` starts it at every boot."
      - Run `ssh {{machine}} reboot` and wait. Do not start etcd manually.
    explain: >
      Enabling a unit creates a symbolic link in `multi-user.target.wants`. At boot, systemd starts the units that are
      linked there.

never:
  - when: any([not m.up for m in [m1, m2, m3] if m.name != "{{machine}}"])
    say: One of the other two members went down, but both must keep running. Start over.
    fatal: true

par: {commands: 4}

explain: >
  After you set up a service, reboot once to confirm that it starts automatically.
