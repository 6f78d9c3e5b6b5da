title: Recover from a CORRUPT alarm
summary: Find the member whose data differs, and make the cluster accept writes again.
lesson: corruption
minutes: 8
level: 4
vary:
  member: [m2, m3]
cluster: {members: 3}
start: |
  for i in $(seq 12); do etcdctl put /accounts/$i $((i * 370)); done
  lab stop all
  lab start all --corrupt-check-time=5s
  lab until leader
  sleep 6
# The corrupt member is the leader, so the alarm names a healthy one.
fault: |
  etcdctl move-leader $(etcdctl member list | grep ', {{member}},' | cut -d, -f1)
  lab disk {{member}} bitrot /accounts/7
  lab until '"CORRUPT" in alarms'

steps:
  - id: repaired
    title: Get three voting members with identical, correct data
    until: >
      len(voters) == 3 and all([m.healthy for m in voters]) and
      (all([version(k) == 1 for k in keys("/accounts/")]) or wiped({{member}}) or restored({{member}}) or
      called("MemberRemove") and {{member}}.reconfigured or {{member}}.installed or
      unmet("a key was overwritten, but the corrupt member's data was not replaced"))
    check: |
      hashes=$(etcdctl endpoint hashkv --cluster)
      expect "Distinct hashes" 1 "$(echo "$hashes" | cut -d, -f2 | sort -u | wc -l)"
      [ "$(etcdctl get /accounts/7 --print-value-only)" = 2590 ] || fail "The members agree, but their data is not the original"
    points: 3
    hints:
      - Run `etcdctl endpoint hashkv --cluster`. Trust the majority, not the member ID in the alarm.
      - >-
        Replace the member whose hash differs, as in [Repair corruption](/reference/repair-corruption/). Here, start it
        with `lab start NAME --initial-cluster-state=existing`.
    explain: >
      The leader was corrupt. The periodic check compares each follower with the leader, so the alarm named a healthy member.

  - id: writable
    title: Leave no alarm active, and write `repaired`
    until: len(alarms) == 0 and acked("repaired") != None
    hints:
      - A repair does not clear the alarm. Run `etcdctl alarm disarm`.

par: {commands: 10}

explain: >
  Compare the hashes of all members, replace the one that differs, and disarm the alarm only after you have stopped it.
  Do not just delete its `member/snap`: if the cluster was ever restored, etcd 3.6 comes back healthy without the restored keys.
