# yaml-language-server: $schema=../exercise.schema.json
title: TITLE
lesson: kube-apiserver
minutes: 5
level: 2
cluster: {topology: TOPOLOGY}
fault: ssh node01 systemctl disable --now kubelet

# Objects that exist at the start must stay unchanged, except for these.
allow:
  change: ["deployments/shop/web#spec.replicas"]
  delete: [pods/default/toolbox] # evicted if its node stays down for five minutes

steps:
  - id: kubelet
    title: Get the kubelet on `node01` running, and make it start at boot
    check: |
      expect "The kubelet on node01" active "$(ssh node01 systemctl is-active kubelet)"
      expect "The kubelet on node01" enabled "$(ssh node01 systemctl is-enabled kubelet)"
    hints:
      - "`ssh node01 systemctl status kubelet`"

  - id: scaled
    title: Get the Deployment `shop/web` to 4 ready Pods
    check: |
      ready=$(kubectl -n shop get deployment web -o json | jq '.status.readyReplicas // 0')
      expect "Ready Pods of shop/web" 4 "$ready"
    points: 2

explain: >
  Summarize what the learner should remember.
