title: Test failures in a single-member cluster
summary: Compare a crash with a lost disk when there is only one member.
lesson: single-point-of-failure
minutes: 6
level: 1
cluster: {members: 1}
start: etcdctl put /registry/pods/web-1 running
allow: {delete: /registry/pods/web-1}

steps:
  - id: down
    title: Take the only member down
    until: not up(m1)
    final: false
    hints:
      - Run `lab kill m1`.
    explain: >
      Running Pods do not depend on etcd and keep running, but no Kubernetes object can be changed.

  - id: refused
    title: Make a write to `/registry/pods/web-2` fail
    while: not up(m1)
    until: unserved("put", "/registry/pods/web-2")
    hints:
      - "`etcdctl put /registry/pods/web-2 running` times out after 5 seconds."
    explain: >
      kube-apiserver gets the same error. API requests fail, and the scheduler and controllers cannot make progress.

  - id: back
    title: Bring the member back with its data, and write `/registry/pods/web-2`
    until: up(m1) and leader and succeeded("put", "/registry/pods/web-2") and committed("/registry/pods/web-1") == "running"
    final: false
    points: 2
    hints:
      - Run `lab start m1`, and write `/registry/pods/web-2` again.
    explain: >
      Acknowledged writes are on disk, so they survive a process crash.

  - id: lost
    title: Restart the member with an empty disk, and read to confirm that both Pods are gone
    while: m1.state != "down"
    until: >
      (wiped(m1) or revision < first.revision or unmet("the disk of m1 has not been wiped")) and
      committed("/registry/pods/web-1") == None and committed("/registry/pods/web-2") == None and
      (any([r.done for r in asked("get", "/registry/pods/web-1") + asked("get", "/registry/pods/web-2")]) or
      unmet("you have not read the Pods' keys since m1 started"))
    points: 2
    hints:
      - Stop the member before you wipe its disk.
      - "`lab kill m1`, `lab wipe m1`, `lab start m1`, then `etcdctl get /registry --prefix`."
    explain: >
      The member is healthy but empty. No error indicates that data was lost.

par: {commands: 8}

explain: >
  With a single member, a crash causes an outage, and a lost disk destroys all data unless you have a backup on another
  machine. A three-member cluster tolerates either failure on one machine at a time.
