title: Create a cluster with external etcd
summary: Initialize a control plane against an existing etcd cluster.
lesson: kubeadm-external-etcd
minutes: 12
level: 3
cluster: {topology: external}
start: |
  scp /etc/kubernetes/pki/apiserver-etcd-client.* etcd-1:/etc/kubernetes/pki/
  ssh etcd-1 rm -f /etc/kubernetes/pki/ca.crt
  for host in node01 controlplane-2 controlplane-1; do ssh $host 'kubeadm reset -f; rm -rf /root/.kube'; done
  ssh etcd-1 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert peer.crt --key peer.key del /registry --prefix'
allow:
  delete: ["*"]

steps:
  - id: initialized
    title: Set up `controlplane-1` as a `Ready` node that uses all three etcd members
    check: |
      node=controlplane-1
      expect "Members that the API server on $node uses" "etcd-1 etcd-2 etcd-3" "$(apiserver_members $node)"
      kubectl get nodes -l node-role.kubernetes.io/control-plane | grep -q "^$node  *Ready" ||
        fail "$node is not a Ready control plane node"
      kubectl -s https://$node:6443 get namespace default -o name || fail "The API server on $node does not work"
    points: 3
    hints:
      - "External etcd needs a configuration file. Set `endpoints`, `caFile`, `certFile` and `keyFile` under `etcd.external`."

  - id: joined
    title: Set up `controlplane-2` as a `Ready` node that uses all three etcd members
    check: |
      node=controlplane-2
      expect "Members that the API server on $node uses" "etcd-1 etcd-2 etcd-3" "$(apiserver_members $node)"
      kubectl get nodes -l node-role.kubernetes.io/control-plane | grep -q "^$node  *Ready" ||
        fail "$node is not a Ready control plane node"
      kubectl -s https://$node:6443 get namespace default -o name || fail "The API server on $node does not work"
    points: 2
    hints:
      - "The configuration needs a `controlPlaneEndpoint`, and `--upload-certs` shares the certificates."
      - "If you run `kubeadm init phase upload-certs` separately, pass `--config` so that it includes etcd's certificates."

explain: >
  Control plane nodes need only etcd's CA certificate and a client certificate. They store no cluster data, so their
  number does not affect the quorum.
