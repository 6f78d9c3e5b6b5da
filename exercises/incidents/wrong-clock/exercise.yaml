kind: incident
title: A machine's clock is wrong
lesson: machine-faults
section: set-the-wrong-time
minutes: 12
level: 2
incident:
  category: clock
  symptom: etcdMembersDown
  reboot: "{{host}}"
  source:
    title: "RKE: Explore options to check date/time between nodes"
    url: https://github.com/rancher-archives/rke/issues/1123
  summary: >-
    The clock of {{host}} was off by two years, so its member rejected valid certificates after a restart.
  combines: [disk-full]

fault: |
  changelog "Data center: moved one virtual machine to a new hypervisor"
  ssh {{host}} '{{stop}}; timedatectl set-ntp false; date -s "{{offset}}"; {{start}}'

steps:
  - id: repair
    title: The clocks agree
    check: |
      etcdctl member list | grep -qF //{{ip}}: || exit 0 # the member was moved to another machine
      offset=$(($(ssh {{host}} date +%s) - $(ssh node01 date +%s)))
      [ ${offset#-} -le 60 ] || fail "The clock of {{host}} is off by $offset seconds"
    hints:
      - >-
        Find the affected member with `etcdctl endpoint health`. Check whether its process is running, and read its
        log before you change anything.
      - >-
        The log on `{{host}}` rejects certificates that the other members accept. Read both times in the error
        message.
      - >-
        Compare `date` on all machines. Run `timedatectl set-ntp true` on `{{host}}`. The certificates do not need to
        be renewed.

vary:
  offset: ["+2 years", "2 years ago"]

explain: >
  The log reported `certificate has expired or is not yet valid`, but the certificates were valid: the current time in
  that message was wrong. An expired certificate is rejected by every machine, whereas a machine with a wrong clock
  rejects every certificate. Raft does not depend on the wall clock, so the failure appears only when TLS connections
  are opened. Enable time synchronization, and alert on clock offset.
