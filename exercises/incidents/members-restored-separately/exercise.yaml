kind: incident
title: Every member was restored as a separate cluster
lesson: restore-control-planes
section: recognize-separate-clusters
minutes: 20
level: 2
incident:
  category: restore
  symptom: etcdInsufficientMembers
  topologies: [stacked]
  reboot: "{{hosts}}"
  source:
    title: "kubeadm: HA stacked control planes in kubernetes"
    url: https://github.com/kubernetes/kubeadm/issues/2641
  summary: A snapshot was restored on every node without membership flags, which made three clusters of one member each.
may_lose: true # the clusters have accepted different writes, and etcd cannot merge them
fault: |
  for node in {{hosts}}; do ssh $node 'mkdir /root/stopped; mv /etc/kubernetes/manifests/kube-*.yaml /root/stopped/'; done
  for node in {{hosts}}; do ssh $node 'while pgrep -x kube-apiserver; do sleep 0.2; done'; done
  ETCDCTL_ENDPOINTS=https://{{ip}}:2379 etcdctl snapshot save /tmp/move.db
  for node in {{hosts}}; do scp /tmp/move.db $node:/root/move.db; ssh $node 'mv {{config}} /root/stopped/'; done
  for node in {{hosts}}; do
    ssh $node 'while pgrep -x etcd; do sleep 1; done; rm -rf /var/lib/etcd
      etcdutl snapshot restore /root/move.db --data-dir /var/lib/etcd'
  done
  sleep 9 # long enough for the alert
  for node in {{hosts}}; do ssh $node 'mv /root/stopped/*.yaml /etc/kubernetes/manifests/; rmdir /root/stopped'; done
  for node in {{hosts}}; do until kubectl -s https://$node:6443 get --raw /readyz; do sleep 1; done; done
  changelog "Platform: moved etcd to new volumes, with a short outage. All health checks pass"

steps:
  - id: repair
    title: The members form one cluster, and every API server uses it
    check: |
      for node in {{control_planes}}; do
        expect "Members that etcd on $node lists" 3 "$(etcdctl --endpoints $node:2379 member list | grep -c ', started,')"
        kubectl -s https://$node:6443 get namespace shop
      done
    hints:
      - The alert has cleared, but is the cluster as it was? Compare all endpoints in `etcdctl endpoint status -w table`.
      - >-
        Every member is a leader, and lists only itself. Each API server has its own data, so find the one with the
        latest orders in the ConfigMap `shop/orders`.
      - >-
        Keep that node, and correct its member's peer URL with `etcdctl member update`. Stop all static Pods on the
        other two. Then add them one at a time without their data, as in [Replace a member](/reference/replace-member/).
        For a static Pod, the settings that `member add` prints go into its manifest.

explain: |
  The alert fired during the restore, and cleared because three healthy members came back. But without `--name`,
  `--initial-cluster` and `--initial-advertise-peer-urls`, each restore had created a cluster of one. All three had the
  same default IDs, and each API server wrote only to the member on its own node.

  etcd cannot merge clusters. Keep the one with the most valuable writes, save the others' data, and add their nodes as
  new members. Restoring one snapshot on all nodes also works, but needs another outage. After every restore, check for
  one leader and the full member list.
