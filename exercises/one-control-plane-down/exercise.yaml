title: Deploy while a control plane node is down
summary: Deploy an application while one of three control plane nodes has no power.
lesson: topologies
minutes: 5
level: 1
vary:
  machine: [controlplane-2, controlplane-3]
  app: [flyer, newsletter]
cluster: {topology: stacked}
start: |
  sleep 15
fault: |
  lab power {{machine}} off
  sleep 30

steps:
  - id: deployed
    title: Run two ready replicas of `{{app}}` while `{{machine}}` is off
    until: not machine("{{machine}}").on and object("deployments", "shop/{{app}}").ready == 2
    final: false
    points: 2
    hints:
      - "`kubectl get nodes` still works. `kubectl config view` shows which server it connects to."
      - >-
        `kubectl -n shop create deployment {{app}} --image=nginx:1.27 --replicas=2` runs two Pods from that image. See
        [the lesson on Deployments](/lessons/deployments/).
    explain: >
      Two of three etcd members form a quorum, and the load balancer skips the failed API server. The cluster keeps
      working without a repair.

  - id: back
    title: Get all three control plane nodes working, and keep `{{app}}` running
    until: >
      all([m.healthy for m in members]) and process("{{machine}}", "kube-apiserver").up and object("nodes",
      "{{machine}}").state == "Ready" and len(voters) == 3 and object("deployments", "shop/{{app}}").ready == 2
    check: |
      for node in controlplane-1 controlplane-2 controlplane-3; do
        row=$(kubectl -s https://$node:6443 get node $node --no-headers) || fail "The API server on $node does not work"
        expect "Status of $node" Ready "$(echo "$row" | awk '{print $2}')"
      done
    hold: 3s
    points: 1
    hints:
      - Run `lab power {{machine}} on` and wait. The kubelet starts the static Pods in `/etc/kubernetes/manifests`.
    explain: >
      The member still has its data, and receives the entries that it missed from the leader.

never:
  - when: any([not machine(m.name).on for m in [m1, m2, m3] if m.name != "{{machine}}"])
    say: One of the two remaining control plane nodes went down, but both must keep running. Start over.
    fatal: true
  - when: quorum_lost
    say: etcd lost quorum, but the two remaining members must keep running. Start over.
    fatal: true

par: {commands: 4}

explain: >
  A cluster with three stacked control plane nodes tolerates the loss of one. Recover that node promptly, because a
  second failure makes the API unavailable.
