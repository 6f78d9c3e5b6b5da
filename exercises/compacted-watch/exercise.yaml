title: Resume a watch after compaction
summary: Continue a watch whose last revision is no longer in the history.
lesson: watches
minutes: 6
level: 2
cluster: {members: 3}
start: |
  for i in 1 2 3 4 5 6 7 8; do etcdctl put /jobs/$i new; done
  etcdctl compaction 6
  sleep 1

steps:
  - id: refused
    title: Try a watch from revision 3, and see it rejected
    until: >
      watches.compacted >= 1 and (any([a.began == b.began and a.from_rev == 3 for a in compacted_watches("/jobs/1")
      for b in compacted_watches("/jobs/8")]) or unmet("the rejected watch was not on the prefix /jobs/ from revision 3"))
    hints:
      - "`timeout 2s etcdctl watch /jobs/ --prefix --rev=3`"
    explain: >
      `required revision has been compacted` means that etcd no longer has every change since revision 3.

  - id: listed
    title: Read all current keys under `/jobs/`
    until: >
      all([any([r.found and (r.asked_rev == 0 or r.asked_rev >= mod(k)) for r in asked("get", k)])
      for k in keys("/jobs/")]) or
      unmet("you have not read the current value of every key under /jobs/ since this step began")
    final: false
    hints:
      - Run `etcdctl get /jobs/ --prefix`. Add `-w json` or `-w fields` to see the revision in the response header.
    explain: >
      The changes that you missed are no longer available, but you can still read the current state.

  - id: resumed
    title: Watch `/jobs/` from after the revision of your read, until it reports `/jobs/9`
    until: >
      committed("/jobs/9") != None and (any([w.from_rev > first.revision and w.from_rev <= mod("/jobs/9") and w.told >=
      create("/jobs/9") for w in watches_on("/jobs/1")]) or
      unmet("no watch on /jobs/ that starts after the revision of your read has reported /jobs/9"))
    points: 2
    hints:
      - Take the revision of your read, and add one.
      - "`etcdctl watch /jobs/ --prefix --rev=10 > seen.txt &`, and `etcdctl put /jobs/9 new`."
    explain: >
      If you list the keys and then watch from the next revision, you miss no changes. Kubernetes calls this pattern
      "list and watch", and reports a compacted revision as `410 Gone`.

par: {commands: 5}

explain: >
  A client that was disconnected for too long must list the keys again. Well-written clients do this automatically.
