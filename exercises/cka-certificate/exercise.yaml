title: Restore access to the cluster
summary: Make kubectl work again after certificates have expired.
kind: exam
lesson: kubeadm-certificates
section: renew-expired-certificates
minutes: 8
level: 3
vary:
  part: [scheduler, controller-manager]
  app: [web, cart]
  replicas: ["5", "6"]
cluster: {topology: kubeadm}
start: |
  printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: 12s\n' > /tmp/short.yaml
  sleep 5
fault: |
  kubeadm certs renew admin.conf --config /tmp/short.yaml
  kubeadm certs renew {{part}}.conf --config /tmp/short.yaml
  rm /tmp/short.yaml
  cp /etc/kubernetes/admin.conf ~/.kube/config
  sleep 13
  pkill kube-{{part}}
  sleep 20
allow:
  change: ["deployments/shop/{{app}}#spec.replicas"]

steps:
  - id: scaled
    title: "`kubectl` works, and `shop/{{app}}` is scaled to {{replicas}} replicas"
    until: object("deployments", "shop/{{app}}").wanted == {{replicas}}
    check: |
      kubectl --kubeconfig /root/.kube/config get node controlplane -o name || fail "kubectl does not work on controlplane"
    points: 3
    explain: >
      `kubeadm certs check-expiration` lists the expired certificates. `kubeadm certs renew admin.conf` rewrites
      `/etc/kubernetes/admin.conf`. `kubectl` reads a copy, `~/.kube/config`, which you must also update.

  - id: ready
    title: The expired certificates are renewed, and `shop/{{app}}` has {{replicas}} ready replicas
    until: object("deployments", "shop/{{app}}").wanted == {{replicas}}
    check: |
      kubectl --kubeconfig /etc/kubernetes/admin.conf auth whoami ||
        fail "/etc/kubernetes/admin.conf has no valid certificate"
      kubectl --kubeconfig /etc/kubernetes/{{part}}.conf auth whoami | grep -q system:kube-{{part}} ||
        fail "/etc/kubernetes/{{part}}.conf has no valid certificate for system:kube-{{part}}"
      expect "Ready replicas of shop/{{app}}" {{replicas}} \
        "$(kubectl -n shop get deployment {{app}} -o json | jq '.status.readyReplicas // 0')"
    hold: 3s
    points: 4
    explain: >
      The kube-{{part}} certificate had also expired. The component reads its kubeconfig only at startup, so you must
      restart its container after the renewal.

never:
  - when: any([not object("deployments", d).there for d in ["shop/web", "shop/cart", "billing/invoices"]])
    say: A Deployment was deleted. The existing data must be preserved.
    costs: 3
  - when: any([wiped(m) for m in members])
    say: You emptied the etcd data directory. The data was intact.
    costs: 3

par: {commands: 6}

explain: >
  Certificates that were issued together expire together. Run `kubeadm certs renew all`, then restart all four control
  plane components.
