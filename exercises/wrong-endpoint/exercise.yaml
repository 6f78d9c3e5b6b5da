title: Troubleshoot connection refused errors from kubectl
summary: Repair an API server whose manifest was changed while etcd kept running.
lesson: kube-apiserver
minutes: 6
level: 2
vary:
  endpoint: ["https://127.0.0.1:2380", "http://127.0.0.1:2379", "https://10.0.0.12:2379"]
cluster: {topology: kubeadm}
start: |
  sleep 3
fault: |
  sed -i 's#--etcd-servers=.*#--etcd-servers={{endpoint}}#' /etc/kubernetes/manifests/kube-apiserver.yaml
  sleep 50

steps:
  - id: running
    title: Correct the manifest, so that the API server can reach etcd
    until: api
    check: |
      apiserver_members controlplane
    hold: 10s
    points: 3
    hints:
      - "`kubectl` needs the API server, which is down. Inspect the containers on the node with `crictl ps -a`."
      - >-
        Read `crictl logs $(crictl ps -a -q --name kube-apiserver | head -n 1)`. The lines before the last show which
        address the API server tried, and the error that it received.
      - Where does etcd listen? `grep listen-client-urls /etc/kubernetes/manifests/etcd.yaml`
    explain: >
      etcd was healthy, but an API server flag was wrong. The kubelet detected the corrected manifest and restarted the
      API server immediately.

par: {commands: 5}

explain: >
  `connection refused` on port 6443 only means that no API server is listening. The container log explains why.
