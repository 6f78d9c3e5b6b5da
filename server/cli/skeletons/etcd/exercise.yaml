# yaml-language-server: $schema=../exercise.schema.json
title: TITLE
lesson: put-and-get
minutes: 5
level: 1
cluster: {members: 3}
start: |
  etcdctl put city Oslo
  etcdctl put name John

# At the end, the keys must be unchanged and nothing may be broken, except for these.
allow:
  change: [name]
  broken: {member: 1}

# Steps pass in order. /reference/conditions/ lists what until and when can test.
steps:
  - id: written
    title: Set the key `name` to `Jane`
    until: acked("name") == "Jane"
    check: expect "The key name" Jane "$(etcdctl get name --print-value-only)"
    hints:
      - "`etcdctl put KEY VALUE`"
    explain: >
      Explain the result. The learner reads this after passing the step.

  - id: survived
    title: Take one member down, and leave the cluster with a leader
    until: count([not m.up for m in members]) == 1 and leader
    points: 2

# No step passes while one of these is true.
never:
  - when: quorum_lost
    say: Two of the three members are down. Start one of them.

par: {commands: 3}

explain: >
  Summarize what the learner should remember.
