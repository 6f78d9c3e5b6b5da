title: Restore from an outdated snapshot
summary: Rebuild a cluster from last night's snapshot, and find out which writes are lost.
lesson: disaster
minutes: 10
level: 4
cluster: {members: 3}
start: |
  for i in 1 2 3; do etcdctl put /orders/$i $i; done
  sleep 1
  ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save nightly.db
fault: |
  for i in 4 5; do etcdctl put /orders/$i $i; done
  sleep 1
  lab kill all
  lab wipe all

steps:
  - id: looked
    title: Inspect `nightly.db`
    until: verified("nightly.db")
    final: false
    hints:
      - "`etcdutl snapshot status nightly.db -w table`"
    explain: >
      The snapshot has three keys and revision 4, but five orders were acknowledged.

  - id: restored
    title: Restore all three members from the snapshot, and run them as one cluster
    until: >
      all([restored(m) and m.healthy for m in [m1, m2, m3]]) and
      (all([m.leader == leader for m in [m1, m2, m3]]) or
      unmet("the members do not follow one leader, so they are not one cluster")) and len(voters) == 3
    check: |
      for m in m1 m2 m3; do
        expect "Number of members in the member list of $m" 3 "$(etcdctl --endpoints $m:2379 member list | wc -l)"
      done
    points: 3
    credit:
      - when: count([restored(m) for m in machines]) >= 1
        points: 1
    hints:
      - Restore the same file once per member, as in [Restore three members](/reference/restore-three-members/).
      - >-
        For m1: `etcdutl snapshot restore nightly.db --name m1 --initial-cluster-token restore-1 --initial-cluster
        m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380 --initial-advertise-peer-urls
        http://10.0.0.11:2380 --data-dir m1.etcd`
    explain: >
      The restore creates a new cluster with a new log. Only a new `--initial-cluster-token` makes sure that it
      rejects a member with a data directory from the old cluster.

  - id: told
    title: Write the number of lost orders to `/lost/orders`
    until: >
      str(committed("/lost/orders")).strip() == "2" and version("/lost/orders") <= 2 and (count([r.done for r in
      asked("put", "/lost/orders")]) <= 2 or unmet("the answer was written more than twice"))
    fatal:
      when: count([r.done for r in asked("put", "/lost/orders")]) > 2
      say: You wrote the answer more than twice, but may correct it only once. Start over.
    hold: 3s
    points: 2
    hints:
      - Five orders were acknowledged. `etcdctl get /orders --prefix` lists the restored orders.
      - "`etcdctl put /lost/orders 2`"
    explain: >
      etcd cannot tell you which writes were lost. You need another source, such as the application's logs.

par: {commands: 7, unavailable: 40s}

explain: >
  The interval between snapshots determines how many acknowledged writes you can lose.
