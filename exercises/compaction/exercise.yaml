title: Compact the revision history
summary: Discard the old revisions of a key, and keep its current value.
lesson: space
minutes: 5
level: 2
cluster: {members: 3}
start: |
  for i in 1 2 3 4 5 6 7 8 9 10; do etcdctl put config version-$i; done
  sleep 1

steps:
  - id: read-old
    title: Read `config` at an earlier revision
    until: any([r.found and r.asked_rev > 0 and r.asked_rev < revision for r in asked("get", "config")])
    hints:
      - "`etcdctl get config --rev=4`"
    explain: >
      Every revision is still available. Paginated lists stay consistent by reading each page at the same revision.

  - id: compacted
    title: Compact the history up to the latest revision
    until: compacted >= first.revision
    hints:
      - An empty store is at revision 1, so the revision after ten writes is 11. Run `etcdctl compaction 11`.

  - id: gone
    title: Try to read `config` at the earlier revision, and see it rejected
    # With curl --fail, the cause is only "rejected".
    until: >
      any([r.cause in ("compacted", "rejected") and r.asked_rev > 0 and r.asked_rev < compacted
      for r in asked("get", "config")])
    points: 2
    hints:
      - Use the same command as before.
    explain: >
      etcd returns the error `required revision has been compacted`. It never substitutes a newer value.

  - id: kept
    title: Read the current value of `config`, and leave it unchanged
    while: compacted >= first.revision
    until: succeeded("get", "config") and committed("config") == "version-10"
    hints:
      - "`etcdctl get config`"
    explain: >
      Compaction never touches the newest version of a key.

par: {commands: 4}

explain: >
  etcd retains old revisions for watches and paginated lists, and they use disk space. To preserve an earlier state,
  save a snapshot.
