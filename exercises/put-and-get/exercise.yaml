title: Write, read and delete keys
summary: Use the basic etcdctl commands on a three-member cluster.
lesson: put-and-get
minutes: 4
level: 1
vary:
  city: [Oslo, Porto, Riga]
  capital: [Athens, Vienna]
cluster: {members: 3}
start: etcdctl put temporary "delete me"
allow: {delete: temporary}

steps:
  - id: written
    title: Set the key `city` to `{{city}}`
    until: str(committed("city")).strip() == "{{city}}"
    final: false
    hints:
      - "`etcdctl put KEY VALUE` writes a key."
      - "`etcdctl put city {{city}}`"
    explain: >
      `OK` means that a majority of the three members have stored your write on disk.

  - id: read
    title: Read the key `city` back
    until: succeeded("get", "city")
    hints:
      - "`etcdctl get city`"
    explain: >
      Before it responds, the member checks with the leader that it has every committed write, so the result is never
      stale.

  - id: changed
    title: Change `city` to `{{capital}}`, so that its version is at least 2
    until: >
      str(committed("city")).strip() == "{{capital}}" and version("city") >= 2 and
      (all([any([p.done and p.at > d.at and p.value.strip() == "{{city}}" for p in asked("put", "city")])
      for d in asked("delete", "city") if d.done]) or
      unmet("you deleted the key. Write it with the value {{city}} again, and then change it"))
    hints:
      - Put the same key again. A key that is deleted and re-created starts at version 1.
    explain: >
      The key kept its create revision and got a new mod revision. `etcdctl get city -w fields` shows both, and the version.

  - id: gone
    title: Delete the key `temporary`
    until: committed("temporary") == None
    hints:
      - Writing an empty value does not delete a key. Use the delete command.
      - "`etcdctl del temporary`"
    explain: >
      Like any other change, a deletion increases the store's revision by one.

never:
  - when: all([m.wiped for m in machines])
    say: Every disk was wiped, which the task forbids. Start over.
    fatal: true

par: {commands: 4}

explain: >
  Most of what kube-apiserver does with etcd is the same: it writes, reads and deletes keys, and tracks the revision in
  each response.
