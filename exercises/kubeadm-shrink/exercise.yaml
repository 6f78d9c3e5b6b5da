title: Shrink the control plane to one node
summary: Retire two of three control plane nodes without losing the cluster.
lesson: kubeadm-ha
minutes: 8
level: 3
cluster: {topology: stacked}
allow:
  delete: [nodes/controlplane-2, nodes/controlplane-3]
  broken: {machine: [controlplane-2, controlplane-3]}

steps:
  - id: removed
    title: Leave only the etcd member on `controlplane-1`
    until: len(members) == 1 and leader == m1
    points: 3
    hints:
      - "`kubeadm reset` removes the node's etcd member, as long as the cluster has a quorum."

  - id: deleted
    title: Delete the other two nodes, and leave no API server running on them
    until: not process("controlplane-2", "kube-apiserver").up and not process("controlplane-3", "kube-apiserver").up
    check: |
      nodes=$(kubectl get nodes -o name)
      expect "Control plane nodes" node/controlplane-1 "$(echo "$nodes" | grep controlplane | xargs)"
    hints:
      - "`kubeadm reset` does not delete the Node object."

  - id: rebooted
    title: Show that both retired machines stay out of the cluster after a reboot
    reboot: [controlplane-2, controlplane-3]
    while: >
      all([(not object("nodes", name).there or unmet(name + " has a Node object")) and
      not process(name, "kube-apiserver").up for name in ["controlplane-2", "controlplane-3"]])
    until: rebooted("controlplane-2") and rebooted("controlplane-3")
    hold: 8s
    final: true
    hints:
      - "Run `ssh MACHINE reboot`, or `lab power MACHINE on` for a machine that is off. Wait about 20 seconds."
      - A kubelet that still has its manifests and its kubeconfig starts the static Pods and registers the Node again.

never:
  - when: unavailable > 15
    say: etcd had no leader for more than 15 seconds.
    fatal: true

explain: >
  Remove each etcd member before you stop it. With two members left, both must be running to commit the last removal.
