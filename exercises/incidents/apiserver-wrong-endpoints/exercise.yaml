kind: incident
title: The API servers have the wrong etcd endpoints
lesson: kube-apiserver
section: unreachable-endpoints
minutes: 8
level: 1
incident:
  category: configuration
  symptom: api-errors
  reboot: controlplane-2
  source:
    title: "Kubespray issue 5494: an upgrade wrote the wrong etcd servers to the API server manifest"
    url: https://github.com/kubernetes-sigs/kubespray/issues/5494
  summary: A playbook set --etcd-servers on every API server to an address where etcd does not listen.
  combines: [peer-certificate-copied]
fault: |
  if [ {{topology}} = stacked ]; then edit='s/:2379/:4001/'; else edit='s/10.0.0.1[123]/127.0.0.1/g'; fi
  for node in {{control_planes}}; do
    ssh $node "sed -i '/--etcd-servers/$edit' /etc/kubernetes/manifests/kube-apiserver.yaml"
  done
  changelog "Platform: ran the site playbook with the new inventory"

steps:
  - id: repair
    title: Every API server can read from etcd
    check: |
      for node in {{control_planes}}; do
        apiserver_members $node
        kubectl -s https://$node:6443 get namespace default || fail "The API server on $node cannot read from etcd"
      done
    hints:
      - >-
        Follow a request from the API server to etcd. Test etcd directly with `etcdctl endpoint health`, then read the
        API server's log with `crictl logs`.
      - Compare the address and port in the API server's log with the client URLs in `etcdctl member list`.
      - Correct `--etcd-servers` in `/etc/kubernetes/manifests/kube-apiserver.yaml` on every control plane node.

explain: |
  etcd had a quorum, but the API servers logged `connection refused` for an address where no member listens. A
  firewall that drops packets causes timeouts instead, and a certificate problem causes handshake errors.

  Roll out manifest changes to one control plane node at a time, and wait for its `/readyz` before you continue. With
  external etcd, list every member in `--etcd-servers`.
