title: "Runbook: recover from quorum loss"
summary: Write a script that recovers a cluster after two of three disks are lost.
kind: runbook
lesson: disaster
minutes: 25
level: 4
cluster: {members: 3}
start: |
  for i in 1 2 3 4 5; do etcdctl put /orders/$i $i; done
fault: |
  (n=0; e=1; while sleep 0.4; do if [ ! -f .quiet ]; then n=$((n+1)); export ETCDCTL_ENDPOINTS=http://10.0.0.1$e:2379; etcdctl --command-timeout=2s put /clients/counter $n && etcdctl --command-timeout=2s get /clients/counter || e=$((e % 3 + 1)); fi; done) > /dev/null 2>&1 &
  LEFT=m$((1 + RANDOM % 3))
  GONE=$(for m in m1 m2 m3; do [ $m = $LEFT ] || echo $m; done)
  FRESH=$((RANDOM % 2))
  sleep 4
  # Without the restart, TCP would deliver the later entries to the survivor after `lab heal`.
  [ $FRESH = 1 ] && lab partition $LEFT && lab kill $GONE && lab start $GONE
  sleep 4
  [ $FRESH = 1 ] && sleep 8 && touch .quiet && sleep 5
  BEST=$(lab status | awk '$3 == "leader" {print $8, $1}' | sort -n | tail -n 1 | cut -d ' ' -f 2)
  ETCDCTL_ENDPOINTS=http://10.0.0.1${BEST#m}:2379 etcdctl snapshot save nightly.db
  [ $FRESH = 1 ] || (sleep 8; touch .quiet; sleep 5)
  for m in $GONE; do lab kill $m; lab wipe $m; done
  lab heal
  sleep 3
  rm .quiet

steps:
  - id: copied
    title: Before the recovery, a snapshot of the survivor is saved in `survivor.db` and verified
    until: >
      saved("survivor.db") and
      (saved("survivor.db").at >= now - elapsed or unmet("survivor.db is not a new snapshot")) and
      all([before(saved("survivor.db").at, m.changed_at) for m in machines]) and
      (all([before(saved("survivor.db").verified_at, m.changed_at) for m in machines]) or
      (saved("survivor.db").restored and all([not before(m.changed_at, saved("survivor.db").restored_at) for m in machines])) or
      unmet("survivor.db was not verified before the recovery"))
    points: 2
    hints:
      - >-
        A member without quorum rejects writes, but you can still save a snapshot from it. `lab status` shows which
        member is running.
      - >-
        With the survivor as the only endpoint, run `etcdctl snapshot save survivor.db`. Then run
        `etcdutl snapshot status survivor.db`.
    explain: >
      The next steps overwrite data. If they fail, you can start over from this snapshot.

  - id: whole
    title: Three voting members have all the data, and the application's writes succeed
    until: >
      members == [m1, m2, m3] and len(voters) == 3 and leader and
      all([m.healthy and m.applied >= leader.applied - 3 for m in voters]) and
      succeeded("put", "/clients/counter")
    hold: 3s
    points: 4
    credit:
      - when: leader and acked_count > first.acked
        points: 1
    hints:
      - >-
        Find out which of the two snapshots is newer. `etcdutl snapshot status FILE -w json` shows the revision of each
        file.
      - >-
        Restore the newer file for all three members, as in [Restore three members](/reference/restore-three-members/).
        Here, the data directories are `m1.etcd` to `m3.etcd`. Restore the two failed members before you touch the
        survivor.
      - After `lab start all`, wait for an election. Retry `etcdctl endpoint health` until it succeeds.

never:
  - when: any([m.changed_at and not before(first_saved_at, m.changed_at) for m in machines])
    say: A member was started, wiped or restored before you saved a snapshot of the survivor.
    fatal: true
  # A restore counts as a verification, but not if it is the change itself.
  - when: >
      first_saved_at and any([m.changed_at and not before(first_verified_at, m.changed_at) or
      m.changed_at == first_verified_at and restored(m) and restored(m).at == m.changed_at for m in machines])
    say: A member was started, wiped or restored before you verified the snapshot.
    fatal: true
  - when: all([m.wiped for m in machines])
    say: >-
      The last data directory was wiped before anything was restored. A corrupt snapshot would have meant total data
      loss.
    fatal: true

par: {commands: 14, unavailable: 5s}

explain: >
  Either the survivor or the backup can have the newer data. Restore all three members from the snapshot with the higher
  revision.
