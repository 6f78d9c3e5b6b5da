title: Restore etcd on a kubeadm node
summary: Bring back deleted Kubernetes objects from a snapshot on a single control plane node.
lesson: exam-practice
minutes: 9
level: 3
vary:
  file: [/opt/backup/etcd-monday.db, /srv/backup/nightly.db]
  what: [deployments, secrets]
cluster: {topology: kubeadm}
start: |
  sleep 3
  mkdir -p $(dirname {{file}})
  export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
  etcdctl snapshot save {{file}}
fault: |
  export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
  etcdctl put /registry/configmaps/shop/late "written after the backup"
  etcdctl del /registry/{{what}}/ --prefix
  sleep 1

steps:
  - id: restored
    title: Make etcd use `/var/lib/etcd-restored`
    lasting: controlplane/etcd
    until: m1.up and m1.data_dir == "/var/lib/etcd-restored" and restored(m1)
    points: 2
    hints:
      - "`etcdutl snapshot restore` creates the directory. Do not create it beforehand."
      - >-
        Change the `hostPath` of the data volume in `/etc/kubernetes/manifests/etcd.yaml`. The kubelet restarts etcd
        when the file changes.
    explain: >
      Inside the container, etcd can still use `/var/lib/etcd`. The `hostPath` volume selects the node directory that is
      mounted there.

  - id: back
    title: Get the {{what}} back into etcd
    until: m1.healthy and len(keys("/registry/{{what}}/")) > 0 and not keys("/registry/configmaps/shop/late")
    hold: 2s
    points: 2
    explain: >
      A restore returns the cluster to the time of the snapshot, so later writes are lost.

  - id: api
    title: Make `kubectl get {{what}} -A` list the restored objects
    until: api and m1.healthy and restored(m1)
    check: |
      listed=$(kubectl --kubeconfig /root/.kube/config get {{what}} -A -o name)
      expect "Number of objects in kubectl get {{what}} -A" \
        "$(etcdctl get /registry/{{what}}/ --prefix --keys-only | grep -c .)" "$(echo "$listed" | grep -c .)"
    hold: 3s
    points: 1
    hints:
      - The API server may still have the state from before the restore in its cache.
      - Run `crictl stop $(crictl ps -q --name kube-apiserver)`, and the kubelet restarts the API server.
    explain: >
      The API server serves lists from a cache, and does not detect that etcd's revision went backward. A restart
      rebuilds the cache.

never:
  - when: not restored(m1) and not any([s.rev < first.revision for s in snapshots])
    say: The snapshot was deleted or overwritten, and etcd is not using restored data.

par: {commands: 7}

explain: >
  Restore into a new directory with `--bump-revision 1000000000 --mark-compacted`, point the `hostPath` at it, and restart the API server.
  Keep the old directory so that you can roll back.
