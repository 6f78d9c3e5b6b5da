kind: incident
title: A member's peer certificate has expired
lesson: certificates
section: expired-certificates
minutes: 8
level: 1
incident:
  category: certificates
  symptom: etcdNoLeader
  reboot: "{{host}}"
  source:
    title: "etcd issue 15740: connections are rejected after a certificate expires"
    url: https://github.com/etcd-io/etcd/issues/15740
  summary: The peer certificate of {{host}} expired, and the member could not reconnect after a restart.
  combines: [member-removed]
fault: |
  mkdir /tmp/issue; cd /tmp/issue
  scp {{host}}:/etc/kubernetes/pki/etcd/ca.crt {{host}}:/etc/kubernetes/pki/etcd/ca.key .
  echo '{"signing": {"default": {"backdate": "8760h1m", "expiry": "8760h",
    "usages": ["signing", "server auth", "client auth"]} } }' > config.json
  echo '{"CN": "{{host}}", "hosts": ["{{host}}", "localhost", "{{ip}}", "127.0.0.1"]}' |
    cfssl gencert -ca ca.crt -ca-key ca.key -config config.json - | cfssljson -bare new
  mv new.pem peer.crt; mv new-key.pem peer.key
  scp peer.* {{host}}:/etc/kubernetes/pki/etcd/
  cd; rm -r /tmp/issue
  ssh {{host}} '{{restart}}'

steps:
  - id: repair
    title: "`{{host}}` is a healthy voting member"
    until: "{{member}}.voter and {{member}}.healthy"
    hints:
      - >-
        Check whether the other members have a leader, with `etcdctl endpoint status -w table`. Then read the logs on
        both sides.
      - >-
        The peers reject the TLS handshake. Compare the times in the error with `date` and with the certificates on
        `{{host}}`.
      - >-
        Run `kubeadm certs renew etcd-peer` on `{{host}}`. To restart a static Pod without waiting for its back-off,
        move its manifest away for a few seconds.

explain: |
  The member was running but had no leader, and its peers logged `certificate has expired or is not yet valid`. A
  wrong clock causes the same error, so compare `date` on the machines before you renew anything. Here the clocks
  agreed, and `peer.crt` was past its `notAfter` date.

  TLS checks a certificate only when a connection opens, so an expired certificate can go unnoticed until the next
  restart. Alert on expiry dates, and check the other members: their certificates usually expire together.
