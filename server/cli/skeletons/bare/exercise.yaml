# yaml-language-server: $schema=../exercise.schema.json
title: TITLE
lesson: start-a-member
minutes: 5
level: 1
cluster: {topology: TOPOLOGY}

steps:
  - id: synchronized
    title: Run time synchronization on `server-2`, and make it start at boot
    check: |
      expect "systemd-timesyncd on server-2" active "$(ssh server-2 systemctl is-active systemd-timesyncd)"
      expect "systemd-timesyncd on server-2" enabled "$(ssh server-2 systemctl is-enabled systemd-timesyncd)"
    hints:
      - "`ssh server-2 timedatectl`"

explain: >
  Summarize what the learner should remember.
