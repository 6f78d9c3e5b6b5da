title: Rebuild a cluster from its last member
summary: Two of three disks are lost, and there is no backup. Recover from the surviving member.
lesson: disaster
minutes: 12
level: 4
cluster: {members: 3}
start: |
  for i in 1 2 3 4 5; do etcdctl put /orders/$i $i; done
  sleep 2
fault: |
  lab kill m2 m3
  lab wipe m2
  lab wipe m3
  sleep 2

steps:
  - id: safe
    title: Save a snapshot of m1 in `survivor.db`, and keep it
    until: >
      saved("survivor.db") and saved("survivor.db").rev >= first.revision and
      (all([before(saved("survivor.db").at, m.changed_at) for m in machines]) or
      unmet("survivor.db was saved after a member was changed. Put your earlier snapshot there, or start over"))
    points: 2
    hints:
      - m1 rejects writes, but you can still save a snapshot from it.
      - "`ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl snapshot save survivor.db`"
    explain: >
      Take a backup before any irreversible step. If the next step fails, you can start over from this snapshot.

  - id: alone
    title: Make m1 a single-member cluster, and write `alone` to it
    until: members == [m1] and leader == m1 and acked("alone") != None
    final: false
    points: 2
    hints:
      - >-
        etcd cannot know that the other two members are permanently lost. A startup flag tells it to continue without
        them.
      - "`lab stop m1`, `lab start m1 --force-new-cluster`"
    explain: >
      m1 removed the other two members from its member list and kept its data. If they were still running, there would
      now be two clusters.

  - id: three
    title: Get three healthy voting members with all the data
    until: >
      members == [m1, m2, m3] and not learners and leader and
      all([m.healthy and m.rev >= first.revision for m in members]) and not missing("/orders/")
    points: 4
    credit:
      - when: len(voters) == 2 and leader and all([m.healthy for m in voters])
        points: 2
    hints:
      - >-
        Add one member at a time. Run `etcdctl member add m2 --peer-urls=http://10.0.0.12:2380`, start m2, and wait for
        it to catch up. Repeat for m3.
      - "`lab start m2 --initial-cluster=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380 --initial-cluster-state=existing`, then `lab wait 7s`."

never:
  - when: any([m.changed_at and not before(first_saved_at, m.changed_at) for m in machines])
    say: A member was started, wiped or restored before you saved a snapshot. Start over, and save it first.
    fatal: true
  - when: len(voters) == 1 and not snapshots
    say: You created a new cluster without a snapshot of the only remaining copy of the data. Start over.
    fatal: true

par: {commands: 10, unavailable: 30s}

explain: >
  Every acknowledged write was on at least two of the three members. This time the survivor had them all. If it had been
  lagging, the latest writes would have been lost. In production, prefer to restore the survivor's snapshot with a new token and a revision
  bump: etcd's documentation strongly discourages `--force-new-cluster`.
