kind: incident
title: Scheduled patching stopped one member temporarily
lesson: upgrades
minutes: 8
level: 1
incident:
  category: upgrade
  symptom: etcdMembersDown
  source:
    title: "kube-prometheus runbooks: etcdMembersDown"
    url: https://runbooks.prometheus-operator.dev/runbooks/etcd/etcdmembersdown/
  summary: >-
    A scheduled patch job stopped etcd on {{host}} for 90 seconds, and the alert had not been silenced.
  response: wait

fault: |
  changelog "Platform: os-patch now runs unattended, on one machine per day"
  install_service {{host}} os-patch "Scheduled operating system patching" <<'END'
  echo "Maintenance started. Stopping etcd for about 90 seconds; it will be started automatically."
  {{stop}}
  for step in 1 2 3; do echo "Installing updates ($step of 3)"; sleep 30; done
  {{start}}
  echo "Maintenance finished."
  END
  ssh {{host}} systemctl disable os-patch

steps:
  - id: repair
    title: The member is back, and the quorum was left alone
    until: all([m.healthy for m in members])
    hints:
      - >-
        Find the affected member with `etcdctl endpoint health`. Check whether its process is running, and read its
        log before you change anything.
      - >-
        etcd on `{{host}}` shut down cleanly. Find out what stopped it in `~/changes.log` and in that machine's
        journal.
      - >-
        `journalctl -u os-patch` on `{{host}}` shows a job that starts etcd again after 90 seconds. Leave the other
        members alone, wait for the job, and name the cause.

never:
  - when: quorum_lost
    say: The cluster had a working quorum, and your intervention broke it.
    fatal: true
  - when: len(voters) < 3 or any([wiped(m) > 0 for m in machines])
    say: A member was removed or its data was deleted, although it needed no repair.
    fatal: true

explain: >
  etcd shut down cleanly, and the journal showed the patch job that stopped it and would start it again. Two of three
  members are a quorum, so etcd kept accepting writes. During that time, restarting either of them would have caused
  an outage. Confirm that the member returns, and make maintenance jobs silence the alert for a limited time.
