title: Bootstrap a three-member cluster
summary: Start three members with the flags that make them one cluster.
lesson: start-a-member
minutes: 10
level: 3
cluster: {members: 1, machines: 3}
fault: |
  etcdctl put old yes
  lab stop m1
  lab wipe m1
allow:
  broken: {member: 1}

steps:
  - id: three
    title: Run m1, m2 and m3 as healthy voting members of one cluster
    until: voters == [m1, m2, m3] and leader and all([m.healthy for m in voters])
    final: false
    points: 4
    hints:
      - >-
        Start each member with `--initial-cluster-state=new` and the same `--initial-cluster`, a comma-separated list of
        `NAME=PEER_URL` entries.
      - "`ALL=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380`"
      - "`lab start m1 --initial-cluster=$ALL --initial-cluster-state=new`, and so on."
    explain: >
      Each member computed the same cluster ID and member IDs from that list. With different lists, the members would
      have rejected each other.

  - id: written
    title: Write the key `new`
    until: >
      (voters == [m1, m2, m3] or unmet("the key must be in a cluster whose voting members are m1, m2 and m3")) and
      committed("new") != None
    hints:
      - Run `etcdctl put new yes`. `ETCDCTL_ENDPOINTS` lists only m1, which is enough for this step.

  - id: proven
    title: Write `proven` while one of the three members is down
    while: voters == [m1, m2, m3] and count([not m.up for m in voters]) == 1
    until: succeeded("put", "proven")
    hints:
      - Run `lab kill m3`, and then send the write to a member that is still running. For example, m2 is at `http://10.0.0.12:2379`.
    explain: >
      You have confirmed that the cluster tolerates the failure of one member.

never:
  - when: succeeded("put", "proven") and succeeded("delete", "proven") and committed("proven") == None
    say: You deleted the key `proven`, which the task requires. Write it again.

par: {commands: 6, unavailable: 20s}

explain: >
  On a real cluster, these flags are in systemd units or static Pod manifests. After the first start, etcd ignores the
  `--initial-*` flags and reads the membership from its data directory.
