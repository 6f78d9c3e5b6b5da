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
    title: Get etcd serving the original data, and `kubectl` working
    until: m1.healthy and len(keys("/registry/")) > 100
    check: |
      kubectl --kubeconfig /root/.kube/config get node controlplane -o name || fail "kubectl does not work on controlplane"
      pgrep -x kubelet || fail "The kubelet on controlplane is not running, so the manifests are not in effect"
    hold: 3s
    points: 2
    hints:
      - "Check the key count and the revision: `etcdctl get / --prefix --count-only -w fields`"
      - >-
        Compare three paths in the manifest: `--data-dir`, `mountPath` and `hostPath`. Does the old directory still
        exist on the node?
    explain: >
      `--data-dir` is a path inside the container. No volume was mounted there, so etcd found no data and bootstrapped a
      healthy, empty cluster. Files outside a container's volumes are lost when the container is replaced.

par: {commands: 6}

explain: >
  "Healthy" only means that etcd can commit. To confirm that it has your data, check the revision and the key count.
