title: Replace an etcd member
summary: Replace one member of a cluster that uses TLS.
kind: exam
lesson: replace-a-member
section: remove-the-old-member-then-add-the-new-one
minutes: 7
level: 3
vary:
  dead: [m3, m1, m2]
  prefix: [/orders/, /invoices/]
cluster: {members: 3, machines: 4, tls: true}
start: |
  for i in 1 2 3; do etcdctl --cacert=certs/ca.crt --cert=certs/client.crt --key=certs/client.key put {{prefix}}$i $i; done
  sleep 6
fault: |
  lab kill {{dead}}
  lab wipe {{dead}}
  lab until leader
  sleep 6

steps:
  - id: removed
    title: "{{dead}} is no longer a member"
    until: not {{dead}}.voter and leader
    points: 2
    explain: >
      Remove the failed member first. It counts toward quorum until it is removed, so adding a fourth member would raise
      quorum to three.

  - id: added
    title: m4 is a member
    until: m4.voter or m4.learner
    points: 2
    explain: >
      A voting member counts toward quorum as soon as it is added. Until m4 runs, the cluster cannot tolerate a failure.

  - id: three
    title: Three voting members are healthy and have all the data
    until: >
      m4.voter and not {{dead}}.voter and not missing("{{prefix}}") and len(members) == 3 and len(voters) == 3 and
      leader and all([m.healthy and m.rev >= first.revision for m in members])
    hold: 2s
    points: 4
    credit:
      - when: m4.up and m4.rev > 1
        points: 2
    explain: >
      A joining member needs the state `existing` and a list of all members, including itself. With `new`, it bootstraps
      a separate cluster.

never:
  - when: quorum_lost
    say: The cluster lost quorum.
    costs: 3
  - when: len(voters) > 3
    say: The cluster has more than three voting members. Remove the failed member first.
    costs: 2

par: {commands: 5, unavailable: 1s}

explain: >
  Remove the old member, add the new one, and then start it with the member list and state that `member add` prints.
