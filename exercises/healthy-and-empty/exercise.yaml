title: Troubleshoot missing Kubernetes objects
summary: etcd reports that it is healthy, but kubectl cannot find objects. Get them back.
lesson: kubeadm-troubleshooting
minutes: 7
level: 3
cluster: {topology: kubeadm}
start: |
  sleep 3
fault: |
  sed -i 's#--data-dir=/var/lib/etcd#--data-dir=/var/lib/etcd-data#' /etc/kubernetes/manifests/etcd.yaml
  sleep 20

steps:
  - id: found
    title: Get etcd serving the original data, and `kubectl` working through a restarted API server
    until: >
      m1.healthy and len(keys("/registry/")) > 100 and
      (process("controlplane", "kube-apiserver").starts > 0 or unmet("the API server has not been restarted"))
    check: |
      kubectl --kubeconfig /root/.kube/config get node controlplane -o name || fail "kubectl does not work on controlplane"
    hold: 3s
    points: 2
    hints:
      - "Check the key count and the revision: `etcdctl get / --prefix --count-only -w fields`"
      - >-
        Compare three paths in the manifest: `--data-dir`, `mountPath` and `hostPath`. Does the old directory still
        exist on the node?
      - When etcd has its data again, run `crictl stop $(crictl ps -q --name kube-apiserver)`. The kubelet restarts the API server.
    explain: >
      `--data-dir` is a path inside the container. No volume was mounted there, so etcd found no data and bootstrapped a
      healthy, empty cluster. Files outside a container's volumes are lost when the container is replaced. The
      API server's cache followed the revisions of the empty cluster, so without a restart its lists can miss new changes.

par: {commands: 9}

explain: >
  "Healthy" only means that etcd can commit. To confirm that it has your data, check the revision and the key count.
