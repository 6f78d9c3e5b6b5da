title: Connect with a client certificate
summary: Give etcdctl the certificates that a cluster with mutual TLS requires.
lesson: certificates
minutes: 5
level: 2
cluster: {members: 3, tls: true}

steps:
  - id: refused
    title: Make a write to `/secure` without a client certificate fail
    until: any([r.cause == "tls" and not r.client_cert for r in asked("put", "/secure")])
    hints:
      - Run `etcdctl put /secure 1` without TLS flags. It times out after 5 seconds.
    explain: >
      The client did not trust the CA and had no certificate to present. The cause appears in the warning above the last
      line of output.

  - id: accepted
    title: Write `/secure` with a valid client certificate
    until: >
      any([r.done and not r.insecure and not r.member.reconfigured for r in asked("put", "/secure")]) and
      committed("/secure") != None
    points: 2
    hints:
      - "You need three files: the CA certificate that verifies the member, a client certificate, and the client's key."
      - "`export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key`"
    explain: >
      In mutual TLS, the client verifies the member against the CA, and the member verifies the client's certificate.

par: {commands: 3}

explain: >
  On a kubeadm node, `etcdctl` also needs a CA, a certificate and a key. They are in `/etc/kubernetes/pki/etcd/`.
