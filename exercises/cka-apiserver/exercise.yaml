title: Troubleshoot the API server
summary: Repair an API server whose manifest was edited.
kind: exam
lesson: kube-apiserver
section: diagnosing-an-api-server-that-does-not-start
minutes: 7
level: 3
vary:
  flag: [etcd-cafile, client-ca-file, tls-cert-file]
  port: ["2378", "2389"]
  deployment: [catalog, search]
cluster: {topology: kubeadm}
start: |
  sleep 3
  kubectl -n shop create deployment {{deployment}} --image=nginx:1.29 --replicas=2
  sleep 7
fault: |
  sed -i -e 's#--{{flag}}=/etc/kubernetes/pki/#--{{flag}}=/etc/kubernetes/pkl/#' -e 's#127.0.0.1:2379#127.0.0.1:{{port}}#' /etc/kubernetes/manifests/kube-apiserver.yaml
  sleep 35
allow:
  change: ["deployments/shop/{{deployment}}#spec.replicas"]

steps:
  - id: api
    title: The API server responds and serves the existing data
    until: api and object("deployments", "shop/{{deployment}}").there
    check: |
      kubectl --kubeconfig /root/.kube/config get node controlplane -o name || fail "kubectl does not work on controlplane"
    hold: 10s
    points: 4
    credit:
      - when: process("controlplane", "kube-apiserver").up and now > process("controlplane", "kube-apiserver").since + 3
        points: 1
    explain: >
      The manifest had two errors. `crictl ps -a` shows that the container keeps exiting, and `crictl logs` shows why:
      first a missing file, then an unreachable etcd endpoint.

  - id: scaled
    title: "`shop/{{deployment}}` has 4 ready replicas"
    until: >
      object("deployments", "shop/{{deployment}}").wanted == 4 and object("deployments", "shop/{{deployment}}").ready ==
      4
    hold: 3s
    points: 2
    credit:
      - when: object("deployments", "shop/{{deployment}}").wanted == 4
        points: 1
    explain: >
      The controller manager and the scheduler depend on the API server, so they take a few more seconds to recover.

never:
  - when: any([wiped(m) for m in members])
    say: You emptied the etcd data directory. The data was intact.
    costs: 3
  - when: any([m.reconfigured for m in members])
    say: The etcd flags have changed. Restore the original flags.
    costs: 1

par: {commands: 6}

explain: >
  When the API server is down, troubleshoot on the node with `crictl ps -a`, `crictl logs` and `journalctl -u kubelet`.
  After you fix one error, check the logs for another.
