title: Troubleshoot a failing kubectl scale
summary: The cluster looks healthy, but it refuses to scale a Deployment. Find the cause and fix it.
lesson: space
minutes: 9
level: 3
vary:
  app: [web, cart]
  pods: ["4", "5"]
cluster: {topology: kubeadm}
start: |
  sleep 3
  sed -i 's#^    - --snapshot-count=.*#&\n    - --quota-backend-bytes=1200000#' /etc/kubernetes/manifests/etcd.yaml
  sleep 15
  head -c 9000 /dev/urandom | base64 > /tmp/stock
  kubectl -n shop create configmap stock --from-file=/tmp/stock
  for i in $(seq 200); do kubectl -n shop annotate configmap stock run=$i --overwrite || break; done
  rm /tmp/stock
  sleep 10
allow:
  change: ["deployments/shop/{{app}}#spec.replicas"]

steps:
  - id: room
    title: Compact the history, and get the database file below its quota
    until: compacted > 0
    check: |
      size=$(etcdctl endpoint status -w json | jq '.[0].Status.dbSize')
      [ "$size" -lt 1080000 ] || fail "Database size: expected less than 90% of the 1200000-byte quota, found $size bytes"
    holds_until: disarmed
    points: 2
    hints:
      - >-
        `kubectl` passes on etcd's error. `etcdctl endpoint status -w table` shows the database size, the size in use
        and the quota.
      - >-
        Old revisions take up the space. `etcdctl compaction REVISION` discards the history before that revision.
        `etcdctl endpoint status -w fields` shows the current revision.
      - Compaction frees pages inside the database file. `etcdctl defrag` shrinks the file.
    explain: >
      A 12 kB object was rewritten many times, and etcd retains every version until the history is compacted.

  - id: disarmed
    title: Clear the alarm
    until: not alarms
    points: 1
    hints:
      - "`etcdctl alarm list`, `etcdctl alarm disarm`"
    explain: >
      While the alarm was active, the kubelets could not write heartbeats, and the controller manager could not mark
      nodes as `NotReady`. That is why the nodes appeared healthy.

  - id: scaled
    title: Get `shop/{{app}}` to {{pods}} ready replicas without changing the quota
    until: >
      object("deployments", "shop/{{app}}").wanted == {{pods}} and object("deployments", "shop/{{app}}").ready ==
      {{pods}}
    check: |
      expect "The storage quota in bytes" 1200000 "$(etcdctl endpoint status -w json | jq '.[0].Status.dbSizeQuota')"
    points: 2
    hints:
      - >-
        Run `kubectl -n shop scale deployment {{app}} --replicas={{pods}}`, as in
        [the lesson on Deployments](/lessons/deployments/). A rejected request is not retried automatically.

never:
  - when: create("/registry/configmaps/shop/stock") == 0 or create("/registry/configmaps/shop/stock") > first.revision
    say: The ConfigMap shop/stock was deleted, but its latest version must be preserved. Restore it from a backup, or start over.
    costs: 1

par: {commands: 8}

explain: >
  Compact, defragment, then disarm the alarm. kube-apiserver compacts automatically every five minutes, but not while
  the alarm is active, because its compaction begins with a write.
