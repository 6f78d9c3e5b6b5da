title: Save before you break
lesson: our-backups
minutes: 5
level: 1
vary: {job: [nightly, weekly]}
cluster: {members: 3}
start: etcdctl put /jobs/first enabled
allow: {broken: {member: 1}}

steps:
  - id: written
    title: The job {{job}} is enabled
    until: committed("/jobs/{{job}}") == "enabled"
    explain: The write is on two members at least.

  - id: broken
    title: One member is down, and the job is still there
    until: count([not m.up for m in members]) == 1 and committed("/jobs/{{job}}") == "enabled"
    points: 2

never:
  - when: quorum_lost
    say: Two of three are down. Start one of them again.

explain: >
  The job was written to a majority, so one member fewer changes nothing.
