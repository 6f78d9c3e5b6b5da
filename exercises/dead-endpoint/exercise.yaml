title: Fail over to another endpoint
summary: Keep a client working while one of its endpoints is down.
lesson: ask-any-member
minutes: 5
level: 1
cluster: {members: 3}
fault: |
  lab kill m1
  lab until leader
allow:
  broken: {member: m1}

steps:
  - id: alone
    title: Make a write to `/try` fail, with m1 as the only endpoint
    while: not up(m1)
    until: unserved("put", "/try", m1)
    hints:
      - "`ETCDCTL_ENDPOINTS` lists the members that `etcdctl` connects to. You can override it for a single command."
      - "`ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl put /try 1`"
    explain: >
      The cluster still has quorum, but this client does not know the addresses of the two running members.

  - id: several
    title: Write `/try` through another endpoint while m1 is still down
    while: not up(m1)
    until: succeeded("put", "/try") and committed("/try") != None
    final: true
    points: 2
    hints:
      - "Use all three, separated by commas: http://10.0.0.11:2379,http://10.0.0.12:2379,http://10.0.0.13:2379."
      - In this shell, `ETCDCTL_ENDPOINTS` already lists all three, so you can run `etcdctl put /try 1`.
    explain: >
      The client cannot connect to m1, so it uses another member. One unreachable endpoint in the list adds almost no
      delay.

never:
  - when: m1.starts > 0
    say: m1 was started, but it must stay down. Start over.
    fatal: true

par: {commands: 2}

explain: >
  kube-apiserver takes its endpoint list from `--etcd-servers`. If that list has only one endpoint, a single failure
  causes an API outage, even with three members.
