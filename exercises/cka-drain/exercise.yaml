title: Perform node maintenance
summary: Reboot a worker node without interrupting its workloads.
kind: exam
lesson: node-maintenance
section: drain-a-node
minutes: 6
level: 2
vary:
  node: [node01, node02]
  pod: [scratch, report, converter]
cluster: {topology: kubeadm, workers: 2}
start: |
  sleep 10
  kubectl run {{pod}} --image=nginx:1.29 --overrides='{"spec":{"nodeName":"{{node}}","volumes":[{"name":"data","emptyDir":{}}]}}'
  sleep 5
allow:
  delete: ["pods/default/{{pod}}", "pods/default/toolbox"]

steps:
  - id: empty
    title: "`{{node}}` is cordoned and runs only DaemonSet Pods"
    until: >
      "SchedulingDisabled" in object("nodes", "{{node}}").state and (len([p for p in pods("") if p.node == "{{node}}"])
      <= 1 or unmet("the node still runs Pods that do not belong to a DaemonSet"))
    final: false
    points: 3
    credit:
      - when: >
          "SchedulingDisabled" in object("nodes", "{{node}}").state
        points: 1
    explain: >
      `kubectl drain` cordons the node, then evicts its Pods. It evicts nothing if a Pod has no controller or has
      `emptyDir` data, unless you accept the loss with `--force` and `--delete-emptydir-data`.

  - id: rebooted
    title: "`{{node}}` was rebooted while it was drained"
    while: >
      "SchedulingDisabled" in object("nodes", "{{node}}").state or unmet("{{node}} is not cordoned")
    until: rebooted("{{node}}") or not machine("{{node}}").on
    points: 1

  - id: open
    title: "`{{node}}` is `Ready` and schedulable"
    until: >
      machine("{{node}}").boots > 0 and process("{{node}}", "kubelet").up and object("nodes", "{{node}}").state ==
      "Ready"
    hold: 3s
    points: 2
    explain: >
      A cordon is stored in the Node object, so it survives a reboot. `kubectl uncordon` removes it. Evicted Pods do not
      move back.

never:
  - when: >
      not machine("{{node}}").on and machine("{{node}}").boots == 0 and len([p for p in pods("") if p.node == "{{node}}"
      and p.state == "Running"]) > 1
    say: "{{node}} was shut down before it was drained."
    costs: 2
    fatal: true
  - when: object("deployments", "shop/web").ready == 0 or object("deployments", "shop/cart").ready == 0
    say: A Deployment in the shop namespace had no ready Pod.
    costs: 2
    fatal: true

par: {commands: 4}

explain: >
  Drain, do the maintenance, then uncordon. A forgotten cordon often goes unnoticed until the other nodes are full.
