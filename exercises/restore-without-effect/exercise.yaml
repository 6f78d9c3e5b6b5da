title: Fix a restore that restored nothing
summary: A restore script reported success, but the objects are still missing. Get them back.
lesson: restore-control-planes
minutes: 15
level: 4
cluster: {topology: stacked}
files:
  - {from: restore.sh, to: /root/}
start: |
  pki=/etc/kubernetes/pki/etcd
  printf 'export ETCDCTL_%s\n' CACERT=$pki/ca.crt CERT=$pki/healthcheck-client.crt KEY=$pki/healthcheck-client.key > ~/etcd.env
  . ~/etcd.env
  lab disk all mount
  for n in 1 2 3; do ssh controlplane-$n mkdir -p /opt/backup; done
  etcdctl snapshot save /opt/backup/etcd.db
  for n in 2 3; do scp /opt/backup/etcd.db controlplane-$n:/opt/backup/; done
fault: |
  . ~/etcd.env
  kubectl -n billing delete configmap/rates secret/bank
  etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  /root/restore.sh || true # its mv and etcdutl fail
  until kubectl get namespace billing; do sleep 1; done
allow:
  delete: ["nodes/controlplane-*"] # to join a node again

steps:
  - id: data
    title: Run one etcd cluster with the snapshot's data on all three members
    lasting: [controlplane-1/etcd, controlplane-2/etcd, controlplane-3/etcd]
    until: >
      (any([restored(m) for m in machines]) or unmet("no member has started from restored data")) and
      (len(voters) == 3 or unmet("the member list does not have three voting members")) and
      leader and all([m.healthy for m in voters])
    check: |
      for node in controlplane-{1,2,3}; do
        for key in configmaps/billing/rates secrets/billing/bank; do
          expect "Keys named /registry/$key on $node" 1 "$(etcdctl --endpoints $node:2379 get /registry/$key --keys-only | grep -c .)"
        done
      done
    points: 3
    hints:
      - Read `/root/restore.sh`. Which errors does it discard, and what does it do after one? Look for `/var/lib/etcd.old`.
      - >-
        `findmnt /var/lib/etcd` shows whether that directory is a mount point. A mount point cannot be renamed, and
        `etcdutl` refuses a directory that is not empty.
      - >-
        Swap the subdirectory `member` instead of the data directory, as in
        [Restore three stacked nodes](/reference/restore-stacked-nodes/).
    explain: >
      `/var/lib/etcd` is a mount point, so `mv` failed with `Device or resource busy`, and `etcdutl` then refused to restore
      into it. The script discarded both errors and started etcd on its old data.

  - id: volume
    title: Keep every member's data under `/var/lib/etcd`
    until: >
      any([restored(m) for m in machines]) and
      (all([(m.data_dir + "/").startswith("/var/lib/etcd/") for m in voters]) or
      unmet("a member stores its data outside /var/lib/etcd, and so no longer uses its volume"))
    hints:
      - Run `df` on the directory that etcd now uses. A directory next to `/var/lib/etcd` is on the root filesystem.
    explain: >
      etcd has a dedicated volume so that other writes cannot delay its fsyncs or use up its space.

  - id: api
    title: Run the whole control plane on all three nodes
    until: api
    check: |
      for node in controlplane-{1,2,3}; do
        for name in kube-apiserver kube-controller-manager kube-scheduler; do
          [ -n "$(ssh $node crictl ps -q --name $name)" ] || fail "$name is not running on $node"
        done
        kubectl -s https://$node:6443 -n billing get configmaps -o name | grep -x configmap/rates ||
          fail "The API server on $node does not list the ConfigMap rates"
      done
    hints:
      - Move the other manifests back. Restart an API server that does not list the restored objects.

par: {commands: 14}

explain: >
  A health check also passes on old data, and on none. Stop a restore at its first error, and finish by checking the data,
  the revision and the cluster ID on every member.
