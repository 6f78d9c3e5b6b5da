kind: incident
title: A member's peer certificate was issued for another machine
lesson: certificates
section: subject-alternative-names
minutes: 10
level: 2
incident:
  category: certificates
  symptom: etcdNoLeader
  reboot: "{{host}}"
  source:
    title: "etcd issue 15949: renewed certificates were copied to the other nodes"
    url: https://github.com/etcd-io/etcd/issues/15949
  summary: The peer certificate of {{third}} was copied to {{host}}, whose address it does not cover.
fault: |
  ssh {{third}} kubeadm certs renew etcd-peer
  ssh {{third}} 'scp /etc/kubernetes/pki/etcd/peer.* {{host}}:/etc/kubernetes/pki/etcd/'
  ssh {{host}} '{{restart}}'
  changelog "Platform: started the yearly maintenance checklist on {{third}} and {{host}}"

steps:
  - id: repair
    title: "`{{host}}` is a healthy voting member"
    until: "{{member}}.voter and {{member}}.healthy"
    hints:
      - >-
        Check whether the other members have a leader, with `etcdctl endpoint status -w table`. Then read the logs on
        both sides.
      - >-
        Compare the address of `{{host}}` with the subject alternative names in its `peer.crt`. Use
        `openssl x509 -noout -text`.
      - >-
        Renewal keeps the wrong names. On `{{host}}`, move `peer.crt` and `peer.key` out of
        `/etc/kubernetes/pki/etcd`, then run `kubeadm init phase certs etcd-peer`. To restart a static Pod without
        waiting for its back-off, move its manifest away for a few seconds.

explain: |
  The certificate had valid dates and the right CA, but its subject alternative names (SANs) belonged to `{{third}}`.
  etcd checks them in both directions: the connecting peer logs `certificate is valid for …, not {{ip}}`, and the
  accepting peer logs `does not match any of DNSNames`.

  `kubeadm certs renew` copies the SANs from the existing certificate, so it cannot fix this. Members share only the
  CA. Issue and renew server and peer certificates separately for each machine.
