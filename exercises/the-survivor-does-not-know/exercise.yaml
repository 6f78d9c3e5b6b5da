title: Recover a control plane after a power failure
summary: Recover from a partition and a power failure without losing the newest objects.
lesson: failure-scenarios
minutes: 9
level: 3
vary:
  app: [vouchers, returns]
cluster: {topology: stacked}
start: |
  sleep 15
  lab partition controlplane-1
  sleep 3
  kubectl -n shop create deployment {{app}} --image=nginx:1.27 --replicas=2
  lab until 'object("deployments", "shop/{{app}}").ready == 2'
fault: |
  lab power controlplane-2 controlplane-3 off
  lab heal
  sleep 10

steps:
  - id: asked
    title: Get the surviving member to respond to a read of the `{{app}}` key
    while: quorum_lost
    until: any([r.done for r in asked("get", "/registry/deployments/shop/{{app}}")])
    points: 1
    hints:
      - >-
        `kubectl` needs an API server, which needs etcd quorum. You can still read from etcd directly with a
        serializable request.
      - "`etcdctl get /registry/deployments/shop/ --prefix --keys-only --consistency=s`, with `--cacert`, `--cert` and `--key`"
    explain: >
      The member has no record of `{{app}}`, because it was isolated when the other two committed it. Restoring its
      snapshot or forcing a new cluster from it would lose acknowledged writes.

  - id: back
    title: Restore quorum, and get the API responding with two ready replicas of `{{app}}`
    until: api and len(voters) == 3 and object("deployments", "shop/{{app}}").ready == 2
    hold: 5s
    points: 3
    hints:
      - Which two disks together contain every acknowledged write?
      - "Either machine is enough for quorum: `lab power controlplane-2 on`"
    explain: >
      Every acknowledged write is on at least two of the three disks, so any two members include one that has it. The
      surviving member caught up from the one that came back.

  - id: spare
    title: Get all three members healthy
    until: all([m.healthy for m in members]) and len(voters) == 3
    hold: 3s
    points: 1

never:
  - when: len(voters) < 3 and not committed("/registry/deployments/shop/{{app}}")
    say: >-
      You created a new cluster from the surviving member. It lacks the writes that the other two acknowledged,
      including shop/{{app}}.
    fatal: true

par: {commands: 3}

explain: >
  A surviving member does not necessarily have the latest data. Recovering a quorum of the original disks preserves
  every acknowledged write. Only if that is impossible, rebuild from the most recent copy.
