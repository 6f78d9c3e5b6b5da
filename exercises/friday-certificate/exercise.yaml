title: Troubleshoot an API outage after an etcd restart
summary: The API server is down, although no configuration has changed. Find the cause and fix it.
lesson: certificates
minutes: 8
level: 3
cluster: {topology: kubeadm, epoch: "2026-12-04T16:50:00Z"}
start: |
  sleep 3
fault: |
  printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: 12s\n' > /tmp/short.yaml
  kubeadm certs renew etcd-server --config /tmp/short.yaml
  rm /tmp/short.yaml
  sleep 13
  pkill etcd
  pkill kube-apiserver
  sleep 25

steps:
  - id: answers
    title: Get a response from etcd, with TLS verification on
    until: >
      any([r.done and not r.insecure for r in asked("health") + asked("Range") + asked("Put") + asked("Txn") +
      asked("MemberList") + asked("Alarm") + asked("HashKV")]) or
      unmet("etcd has not responded to a request of yours that verified its certificate")
    check: |
      pki=/etc/kubernetes/pki
      etcdctl --endpoints https://127.0.0.1:2379 --cacert $pki/etcd/ca.crt --cert $pki/apiserver-etcd-client.crt \
        --key $pki/apiserver-etcd-client.key get health || fail "A verified TLS connection to etcd on controlplane fails"
    points: 2
    hints:
      - Run `etcdctl endpoint health` with `--cacert`, `--cert` and `--key`, and read the error.
      - "`kubeadm certs check-expiration` lists every certificate with its expiry date."
    explain: >
      Certificates are verified only when a connection is established. The expiry went unnoticed until etcd restarted
      and every client had to reconnect.

  - id: api
    title: Get the API server working again
    until: api
    hold: 5s
    points: 2
    hints:
      - >-
        The kubelet restarts it automatically, but the back-off delay may be several minutes by now. To skip the delay,
        restart the kubelet or change the manifest.
    explain: >
      The API server needs etcd at startup, and exits if it cannot connect within 20 seconds.

par: {commands: 6}

explain: >
  kubeadm certificates are valid for one year. `kubeadm upgrade` renews them, so they do not expire if you upgrade at
  least once a year.
