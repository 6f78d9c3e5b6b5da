kind: incident
title: Another process saturates a member's disk
lesson: slow-disks
section: finding-a-slow-disk-in-the-metrics
minutes: 12
level: 2
incident:
  category: disk
  symptom: api-slow
  reboot: "{{host}}"
  source:
    title: "etcd: Tuning, disk"
    url: https://etcd.io/docs/v3.5/tuning/#disk
  summary: >-
    A hardware test on the leader, {{host}}, saturated the disk and delayed every fsync.
  combines: [data-dir-owner]

start: |
  make_leader {{ip}}
fault: |
  changelog "Data center: started acceptance tests for the new servers"
  install_service {{host}} burn-in "Hardware acceptance test" <<'END'
  # For new servers only. Runs until it is disabled.
  while true; do
    dd if=/dev/zero of=/var/tmp/burn-in.dat bs=1M count=8192 conv=fsync status=none || sleep 1
  done
  END

steps:
  - id: repair
    title: Every member has a fast disk, also after a reboot
    until: all([m.fsync_ms < 50 for m in members])
    hints:
      - >-
        A write waits for the network and for the disks of a quorum. Find the leader, and compare the members' peer
        round-trip times and fsync durations on the dashboard.
      - >-
        fsync is slow on `{{host}}`. Run `iostat -x 1 2` and `ps aux` there. Is etcd writing all that data?
      - >-
        `burn-in.service` on `{{host}}` runs `dd` in a loop, so killing `dd` is not enough. Run `systemctl disable
        --now burn-in`.

explain: >
  The fsync duration was high on one member while `ping` was normal. `iostat` showed a saturated disk with far more
  writes than etcd produces, and `ps` showed the writer. etcd syncs each write to its log before acknowledging it, so
  it waits behind other I/O. Moving the leader reduces the impact but leaves a slow member. Give etcd a dedicated
  disk, and keep batch jobs off its machines.
