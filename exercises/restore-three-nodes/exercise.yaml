title: Restore etcd on three control plane nodes
summary: Bring back deleted objects by restoring every member of a stacked etcd cluster.
lesson: restore-control-planes
minutes: 15
level: 4
vary:
  holder: [controlplane-2, controlplane-3]
cluster: {topology: stacked}
start: |
  pki=/etc/kubernetes/pki/etcd
  printf 'export ETCDCTL_%s\n' CACERT=$pki/ca.crt CERT=$pki/healthcheck-client.crt KEY=$pki/healthcheck-client.key > ~/etcd.env
  . ~/etcd.env
  for n in 1 2 3; do ssh controlplane-$n mkdir -p /opt/backup; done
  etcdctl snapshot save /opt/backup/etcd.db
  kubectl -n billing create configmap ledger --from-literal=closed=november
  etcdctl snapshot save /tmp/newest.db
  for n in 2 3; do scp /opt/backup/etcd.db controlplane-$n:/opt/backup/; done
  scp /tmp/newest.db {{holder}}:/opt/backup/etcd.db
  rm /tmp/newest.db
fault: |
  . ~/etcd.env
  etcdctl del /registry/configmaps/billing/ --prefix
  etcdctl del /registry/secrets/billing/ --prefix
  etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
allow:
  delete: ["nodes/controlplane-*"] # to join a node again

steps:
  - id: cluster
    title: Run one restored etcd cluster with a voting member on each control plane node
    until: >
      (any([restored(m) for m in machines]) or
      unmet("no member has started from a restored data directory. A running etcd keeps its old data until it restarts")) and
      (len(voters) == 3 or unmet("the member list does not have three voting members")) and
      leader and all([m.healthy for m in voters])
    check: |
      for node in controlplane-{1,2,3}; do
        members=$(etcdctl --endpoints $node:2379 member list)
        expect "Members that etcd on $node lists" 3 "$(echo "$members" | grep -c ', started,')"
      done
    points: 2
    hints:
      - >-
        All three members must stop before any starts on restored data. Follow
        [Restore three stacked nodes](/reference/restore-stacked-nodes/).
      - >-
        Give each restore that node's `--name` and `--initial-advertise-peer-urls`. `--initial-cluster` must list all
        three members, and `--initial-cluster-token` must be the same everywhere.
    explain: >
      `etcdutl` writes the membership into the data directory. Without these flags, each node becomes a separate cluster.

  - id: data
    title: Get the newest snapshot's data onto every member
    lasting: [controlplane-1/etcd, controlplane-2/etcd, controlplane-3/etcd]
    check: |
      for node in controlplane-{1,2,3}; do
        for key in configmaps/billing/rates secrets/billing/bank configmaps/billing/ledger; do
          expect "Keys named /registry/$key on $node" 1 "$(etcdctl --endpoints $node:2379 get /registry/$key --keys-only | grep -c .)"
        done
      done
    points: 2
    hints:
      - Compare the revisions of the three files with `etcdutl snapshot status`. Restore the same file on every node.
    explain: >
      Raft replicates only what is written after the restore, so all members must start from the same file.

  - id: revision
    title: Make clients discard what they cached before the restore
    check: |
      revisions=$(for node in controlplane-{1,2,3}; do
        etcdctl --endpoints $node:2379 endpoint status -w json | jq '.[0].Status.header.revision'
      done | sort -n)
      lowest=$(echo "$revisions" | head -n 1)
      [ $lowest -gt 1000000 ] ||
        fail "A member is at revision $lowest, which is not above 1000000. Restore again, with --bump-revision and --mark-compacted."
      [ $(($(echo "$revisions" | tail -n 1) - lowest)) -lt 100 ] || fail "The members are at different revisions:" $revisions
    hints:
      - Restore with `--bump-revision 1000000000 --mark-compacted` on every node.

  - id: api
    title: Run the whole control plane on all three nodes
    until: api
    check: |
      for node in controlplane-{1,2,3}; do
        for name in kube-apiserver kube-controller-manager kube-scheduler; do
          [ -n "$(ssh $node crictl ps -q --name $name)" ] || fail "$name is not running on $node"
        done
        kubectl get node $node -o name
        expect "ConfigMaps that the API server on $node lists in billing" "ledger rates" \
          "$(kubectl -s https://$node:6443 -n billing get configmaps -o name | cut -d/ -f2 | grep -x -e ledger -e rates | xargs)"
      done
    hints:
      - Move the other manifests back. Restart an API server that still lists the old objects.

par: {commands: 14}

explain: >
  Every member needs the same file, member list, token and revision bump.
  [Restore three stacked nodes](/reference/restore-stacked-nodes/) has the steps and their checks. An API server that you
  leave running recovers only because of the revision bump, and serves old data until it does.
