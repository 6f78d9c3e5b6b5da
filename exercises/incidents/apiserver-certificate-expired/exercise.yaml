kind: incident
title: The API server's etcd client certificate has expired
lesson: kubeadm-certificates
section: renew-expired-certificates
minutes: 10
level: 1
incident:
  category: certificates
  symptom: api-errors
  reboot: controlplane-2
  source:
    title: "kOps issue 12620: kube-apiserver etcd-client certificate expired"
    url: https://github.com/kubernetes/kops/issues/12620
  summary: The apiserver-etcd-client certificate expired, and etcd rejected the API servers when they restarted.
  combines: [data-directory-lost]
fault: |
  mkdir /tmp/issue; cd /tmp/issue
  scp {{host}}:/etc/kubernetes/pki/etcd/ca.crt {{host}}:/etc/kubernetes/pki/etcd/ca.key .
  echo '{"signing": {"default": {"backdate": "8760h1m", "expiry": "8760h",
    "usages": ["signing", "client auth"]} } }' > config.json
  echo '{"CN": "kube-apiserver-etcd-client"}' |
    cfssl gencert -ca ca.crt -ca-key ca.key -config config.json - | cfssljson -bare new
  mv new.pem apiserver-etcd-client.crt; mv new-key.pem apiserver-etcd-client.key
  for node in {{control_planes}}; do scp apiserver-etcd-client.* $node:/etc/kubernetes/pki/; done
  cd; rm -r /tmp/issue
  for node in {{control_planes}}; do ssh $node pkill kube-apiserver; done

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
      - >-
        etcd accepts your client certificate but rejects the API server's. Inspect the file in `--etcd-certfile` on
        every control plane node.
      - >-
        With stacked etcd, run `kubeadm certs renew apiserver-etcd-client` on each control plane node. With external
        etcd, only the etcd machines have the CA key: run `kubeadm init phase certs apiserver-etcd-client` on one, and
        copy the certificate and key to each control plane node. Then restart the API servers. To restart a static Pod
        without waiting for its back-off, move its manifest away for a few seconds.

explain: |
  `etcdctl` worked because it has its own client certificate. The API servers reached etcd but failed the TLS
  handshake, and etcd logged `rejected connection on client endpoint` with the expiry time. With a wrong endpoint or a
  firewall, etcd would have logged nothing.

  etcd's alerts do not cover its clients. Monitor the expiry of `apiserver-etcd-client.crt` on every control plane
  node. With external etcd, kubeadm does not renew it during upgrades.
