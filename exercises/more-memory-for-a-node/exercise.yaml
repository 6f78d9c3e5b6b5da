title: Drain and uncordon a node
summary: Power off a worker node while its Deployment keeps serving customers.
lesson: upgrades
minutes: 7
level: 2
vary:
  node: [node01, node02]
  app: [search, checkout]
cluster: {topology: kubeadm, workers: 2}
start: |
  sleep 3
  kubectl delete pod toolbox
  kubectl run toolbox --image=busybox:1.37 --overrides='{"spec":{"nodeName":"{{node}}"}}' -- sleep 1d
  kubectl -n shop create deployment {{app}} --image=nginx:1.27 --replicas=4
  sleep 15
allow:
  change: # any way to steer scheduling
    - "deployments/shop/{{app}}#spec.template.metadata"
    - "deployments/shop/{{app}}#spec.template.spec.node*"
    - "deployments/shop/{{app}}#spec.template.spec.affinity"
    - "deployments/shop/{{app}}#spec.template.spec.topologySpreadConstraints"
  delete: ["pods/default/toolbox"]

steps:
  - id: drained
    title: Leave `{{node}}` cordoned, with only DaemonSet Pods
    until: >
      object("nodes", "{{node}}").state == "Ready,SchedulingDisabled" and (not [p for p in pods("") if p.node ==
      "{{node}}" and not p.name.startswith("kube-system/kube-proxy")] or
      unmet("the node still runs Pods that do not belong to a DaemonSet"))
    holds_until: "off"
    points: 2
    hints:
      - Run `kubectl drain {{node}}`. The error names the flags that you need.
      - >-
        Run `kubectl drain {{node}} --ignore-daemonsets --force`. `--force` is needed because no controller will
        re-create `toolbox`.
    explain: >
      The node was cordoned first, so that no new Pods could be scheduled on it. Then its Pods were evicted, and their
      controllers created replacements on other nodes.

  - id: "off"
    title: Power off `{{node}}`
    until: >
      machine("{{node}}").power_offs > 0 and "SchedulingDisabled" in object("nodes", "{{node}}").state
    final: false
    points: 1
    hints:
      - "`ssh {{node}} poweroff`"

  - id: back
    title: Return `{{node}}` to service, and run a `{{app}}` Pod on it
    until: >
      machine("{{node}}").on and object("nodes", "{{node}}").state == "Ready" and ([p for p in pods("shop/{{app}}") if
      p.node == "{{node}}" and p.state == "Running"] or unmet("no Pod of the Deployment is running on the node")) and
      object("deployments", "shop/{{app}}").ready == 4
    points: 2
    hints:
      - Run `lab power {{node}} on`, then check the status in `kubectl get nodes`.
      - "`kubectl uncordon {{node}}` allows new Pods on the node, but does not move running Pods."
      - "`kubectl -n shop rollout restart deployment {{app}}` replaces the Pods a few at a time."
    explain: >
      The scheduler assigns a Pod to a node only once, when the Pod is created.

never:
  - when: object("deployments", "shop/{{app}}").ready == 0
    say: shop/{{app}} had no ready Pod, so customers saw an outage.
    costs: 1
    fatal: true
  - when: not machine("{{node}}").on and len([p for p in pods("") if p.node == "{{node}}" and p.state == "Running"]) > 1
    say: "{{node}} was powered off before it was drained."
    fatal: true

par: {commands: 6}

explain: >
  Drain, do the maintenance, then uncordon. A node upgrade follows the same procedure. A Pod without a controller does
  not survive a drain.
