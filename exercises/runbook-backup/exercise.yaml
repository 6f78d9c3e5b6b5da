title: "Runbook: save and test a backup"
summary: Write a script that takes a good backup whichever member is faulty.
kind: runbook
lesson: backup-and-restore
minutes: 20
level: 4
cluster: {members: 3, machines: 4}
start: |
  etcdctl put /shop/open yes
  (n=0; e=1; while sleep 0.4; do n=$((n+1)); export ETCDCTL_ENDPOINTS=http://10.0.0.1$e:2379; etcdctl --command-timeout=2s put /clients/counter $n && etcdctl --command-timeout=2s get /clients/counter || e=$((e % 3 + 1)); done) > /dev/null 2>&1 &
  sleep 6
fault: |
  AWAY=m$((1 + RANDOM % 3))
  case $((RANDOM % 4)) in
    0) lab kill $AWAY ;;
    1) lab pause $AWAY ;;
    2) lab partition $AWAY ;;
    3) lab disk $(lab status | awk '$3 == "follower" {print $1}' | tail -n $((1 + RANDOM % 2)) | head -n 1) slow 3s ;;
  esac
  sleep 8
allow:
  change: [/clients/counter]
  separate_clusters: true
  broken: {machine: 1}

steps:
  - id: saved
    title: "`backup.db` is verified and contains every write committed before the script started"
    until: verified("backup.db") and saved("backup.db").rev >= first.revision
    points: 3
    hints:
      - "`etcdctl snapshot save` copies the data of one member, even if that member is behind."
      - >-
        `etcdctl get KEY -w fields` prints the cluster's latest revision. Compare it with the revision in
        `etcdutl snapshot status backup.db -w json`.
      - >-
        With several endpoints, `etcdctl` can hang on one that accepts connections but never responds. Use one endpoint
        at a time, and test it with a `get` before you save.
    explain: >
      Read the cluster's revision before you take the snapshot. If the snapshot is older, try another member.

  - id: noted
    title: "`/backups/revision` contains the revision of `backup.db`"
    until: saved("backup.db") and str(committed("/backups/revision")).strip() == str(saved("backup.db").rev)
    check: |
      for m in m1 m2 m3; do
        etcdctl --endpoints $m:2379 get /backups/revision --consistency=s 2> /dev/null | grep -q . || continue
        # The copy on m4 satisfies the default rule about data.
        etcdctl --endpoints $m:2379 get /shop/open --consistency=s | grep -q . || fail "/shop/open was deleted from the original cluster"
        exit 0
      done
      fail "/backups/revision does not exist in the original cluster"
    hints:
      - >-
        `etcdutl snapshot status backup.db -w json` prints a `revision` field. Write that number, and try each endpoint
        in turn until the write is acknowledged.

  - id: proved
    title: m4 runs the backup as a separate cluster and served a read of `/shop/open`
    while: voters == [m4]
    until: >
      saved("backup.db") and m4.role == "leader" and m4.rev >= saved("backup.db").rev and
      succeeded("get", "/shop/open", m4)
    check: |
      expect "The peer URL of m4" http://10.0.0.14:2380 "$(etcdctl --endpoints m4:2379 member list | cut -d, -f4)"
    hold: 1s
    points: 3
    hints:
      - >-
        A single-member cluster is enough for this test. Its `--initial-cluster` has one entry,
        `m4=http://10.0.0.14:2380`.
      - "`etcdutl snapshot restore backup.db --name m4 --initial-cluster … --initial-advertise-peer-urls … --data-dir m4.etcd`, then `lab start m4`."
      - >-
        Read `/shop/open` with `ETCDCTL_ENDPOINTS=http://10.0.0.14:2379`. m4 needs a moment to elect itself, so retry
        until the read succeeds.

never:
  - when: any([r.done for kind in ["get", "put", "delete"] for r in asked(kind, "/clients/counter", m4)])
    say: A key under `/clients/` was read or written on m4, whose copy is out of date.
    fatal: true
  - when: >
      count([up(m1), up(m2), up(m3)]) < 2 or
      any([fault("stop", m) or fault("kill", m) or "removed" in m.why for m in [m1, m2, m3]])
    say: A member was stopped. Taking a snapshot does not require that.
    fatal: true

par: {commands: 12, unavailable: 3s}

explain: >
  A backup must be current, intact and restorable. An unattended backup job should test all three.
