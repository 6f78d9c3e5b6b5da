title: Troubleshoot an etcd Pod that does not start
summary: Repair an edited etcd manifest without losing the cluster's data.
lesson: exam-practice
minutes: 6
level: 2
cluster: {topology: kubeadm}
start: |
  sleep 3
fault: |
  sed -i 's#--key-file=/etc/kubernetes/pki/etcd/server.key#--key-file=/etc/kubernetes/pki/etcd/sever.key#' /etc/kubernetes/manifests/etcd.yaml
  sleep 45

steps:
  - id: running
    title: Get etcd running with its original data
    until: m1.healthy and keys("/registry/deployments/")
    hold: 3s
    points: 2
    hints:
      - "`crictl ps -a` also lists containers that have exited."
      - "`crictl logs ID` shows why etcd exited. Look in the manifest for the file that the error names."
    explain: >
      The kubelet kept restarting etcd, with a longer back-off delay each time. A change to the manifest takes effect
      immediately.

  - id: api
    title: Get the API server working again
    until: api
    hold: 5s
    points: 1
    hints:
      - The kubelet restarts it automatically after a delay. Check with `crictl ps -a --name kube-apiserver`.
    explain: >
      Without etcd, the API server exits after 20 seconds. The kubelet waits longer after each failure, so recovery can
      take a while.

par: {commands: 4}

explain: >
  Check whether the container is running, read the end of its log, then find the manifest line that caused the error.
