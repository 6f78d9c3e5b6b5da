title: Restore etcd
summary: Bring back a deleted Deployment from an etcd snapshot.
kind: exam
lesson: exam-practice
section: restore-a-snapshot
minutes: 10
level: 3
vary:
  file: [/opt/backup/etcd-monday.db, /srv/backup/nightly.db]
  folder: [/var/lib/etcd-from-backup, /var/lib/etcd-restored]
  app: [web, cart]
cluster: {topology: kubeadm}
start: |
  sleep 15
  mkdir -p $(dirname {{file}})
  etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save {{file}}
fault: |
  kubectl -n shop delete deployment {{app}}
  sleep 10
allow:
  change: ["deployments/shop/{{app}}#spec.replicas"]

steps:
  - id: restored
    title: etcd uses `{{folder}}`, restored from `{{file}}`
    lasting: controlplane/etcd
    until: m1.healthy and m1.data_dir == "{{folder}}" and restored(m1) and object("deployments", "shop/{{app}}").there
    points: 3
    explain: >
      `etcdutl snapshot restore` creates the directory, and the `hostPath` volume in the etcd manifest mounts it into
      the container.

  - id: back
    title: The API server responds, and `shop/{{app}}` exists again
    until: m1.data_dir == "{{folder}}" and api and object("deployments", "shop/{{app}}").there
    hold: 3s
    points: 1

  - id: works
    title: "`shop/{{app}}` has 4 ready replicas"
    until: >
      object("deployments", "shop/{{app}}").wanted == 4 and
      (object("deployments", "shop/{{app}}").ready == 4 or not restored(m1) or
      before(restored(m1).at, process("controlplane", "kube-apiserver").since) or
      unmet("the replicas are not ready, and the API server has not been restarted since the restore to clear its cache"))
      and object("deployments", "shop/{{app}}").ready == 4
    check: |
      expect "Ready replicas of {{app}} in kubectl get deployments -n shop" 4/4 \
        "$(kubectl --kubeconfig /root/.kube/config -n shop get deployments | awk '$1 == "{{app}}" {print $2}')"
      etcdutl snapshot status {{file}} || fail "{{file}} is no longer a valid snapshot"
    hold: 3s
    points: 3
    credit:
      - when: object("deployments", "shop/{{app}}").wanted == 4
        points: 1
    explain: >
      The API server caches etcd's data and does not detect that the revision went backward. Until you restart it, its
      lists and the controllers reflect the state before the restore.

never:
  - when: not saved("{{file}}") or saved("{{file}}").rev >= first.revision
    say: The snapshot {{file}} was moved, deleted or overwritten.
    costs: 3
  - when: >
      saved("{{file}}") and object("deployments", "shop/{{app}}").there and create("/registry/deployments/shop/{{app}}")
      > saved("{{file}}").rev
    say: The Deployment was re-created instead of restored from the snapshot.
    costs: 1

par: {commands: 6}

explain: >
  After a restore, restart the API server, controller manager and scheduler. In production, also restore with
  `--bump-revision 1000000000 --mark-compacted`, which invalidates the caches of all other clients too.
