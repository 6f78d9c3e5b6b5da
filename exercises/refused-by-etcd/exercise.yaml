title: Troubleshoot an API server that etcd rejects
summary: The API server fails to start, although etcd is healthy. Find the cause and fix it.
lesson: certificates
minutes: 7
level: 3
vary:
  app: [web, cart]
  pods: ["4", "5"]
cluster: {topology: kubeadm, epoch: "2027-01-04T06:40:00Z"}
start: |
  sleep 3
fault: |
  printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: 12s\n' > /tmp/short.yaml
  kubeadm certs renew apiserver-etcd-client --config /tmp/short.yaml
  rm /tmp/short.yaml
  sleep 13
  pkill kube-apiserver
  sleep 40
allow:
  change: ["deployments/shop/{{app}}#spec.replicas"]

steps:
  - id: running
    title: Get the API server running, with etcd accepting its connections
    until: api
    check: |
      cert=/etc/kubernetes/pki/apiserver-etcd-client.crt
      openssl x509 -in $cert -noout -checkend 0 || fail "$cert is missing or has expired"
      for other in /etc/kubernetes/pki/etcd/{ca,server,peer,healthcheck-client}.crt; do
        ! cmp -s $cert $other || fail "$cert is a copy of $other. The API server needs its own certificate"
      done
    hold: 10s
    points: 3
    hints:
      - >-
        While the API server is down, you can [read its log](/lessons/kube-apiserver/) on the node:
        `crictl logs $(crictl ps -a -q --name kube-apiserver | head -n 1)`. A *remote error* comes from the other end of
        the connection.
      - "The etcd log has the exact reason: `crictl logs $(crictl ps -q --name etcd) 2>&1 | tail -n 1`"
      - "`kubeadm certs check-expiration` shows the name of the certificate. Pass that name to `kubeadm certs renew`."
    explain: >
      etcd verifies a client certificate only when the client connects. The API server kept working with an expired
      certificate until it had to reconnect.

  - id: scaled
    title: Get `shop/{{app}}` to {{pods}} ready replicas
    until: >
      object("deployments", "shop/{{app}}").wanted == {{pods}} and object("deployments", "shop/{{app}}").ready ==
      {{pods}}
    points: 1
    hints:
      - >-
        `kubectl -n shop scale deployment {{app}} --replicas={{pods}}` sets the number of Pods. See
        [the lesson on Deployments](/lessons/deployments/).

never:
  - when: any([m.reconfigured for m in members])
    say: The etcd flags have changed. Restore the original flags.
    costs: 1

par: {commands: 8}

explain: >
  The API server presents the `apiserver` certificate to its clients, and `apiserver-etcd-client` to etcd. Both are
  valid for one year, and `kubeadm upgrade` renews them.
