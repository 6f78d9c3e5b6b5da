title: Query Kubernetes objects in etcd
summary: Look up Kubernetes objects with etcdctl.
kind: exam
lesson: put-and-get
section: find-kubernetes-objects-in-etcd
minutes: 6
level: 2
vary:
  ns: [kube-system, shop]
  deployment: [frontend, orders, payments]
  ip: ["10.0.1.22", "10.0.1.23"]
cluster: {members: 3, data: kubernetes}
any_order: true

steps:
  - id: pods
    title: "`/answers/pods` contains the number of Pods in `{{ns}}`"
    until: >
      str(committed("/answers/pods")).strip() in [str(len(keys(p))) for p in ["/registry/pods/{{ns}}/"]] and
      (count([r.done for r in asked("put", "/answers/pods")]) <= 2 or unmet("the answer was written more than twice"))
    points: 2
    credit:
      - when: str(committed("/answers/pods")).strip() in [str(len(keys(p))) for p in ["/registry/pods/{{ns}}/"]]
        points: 1
    explain: >
      `--keys-only` prints an empty line after each key, so `wc -l` counts twice as many. `--count-only -w fields` gives the number without the keys.

  - id: image
    title: "`/answers/image` contains the image of the Deployment `{{deployment}}`"
    until: >
      str(committed("/answers/image")).strip().startswith("shop/") and (count([r.done for r in asked("put",
      "/answers/image")]) <= 2 or unmet("the answer was written more than twice")) and (any([("\"" +
      str(committed("/answers/image")).strip() + "\"") in str(was(k)) for k in
      ["/registry/deployments/shop/{{deployment}}"]]) or unmet("the answer is not the image of that Deployment"))
    points: 3
    credit:
      - when: >
          str(committed("/answers/image")).strip().startswith("shop/") and
          any([("\"" + str(committed("/answers/image")).strip() + ":") in str(committed(k)) for k in ["/registry/deployments/shop/{{deployment}}"]])
        points: 1
    explain: >
      A Deployment's key is `/registry/deployments/NAMESPACE/NAME`. The tag is part of the image reference. Without a
      tag, Kubernetes uses `latest`.

  - id: node
    title: "`/answers/node` names the node with the address `{{ip}}`"
    until: >
      committed("/answers/node") and "/" not in str(committed("/answers/node")).strip() and (count([r.done for r in
      asked("put", "/answers/node")]) <= 2 or unmet("the answer was written more than twice")) and (any([k.endswith("/"
      + str(committed("/answers/node")).strip()) and "{{ip}}" in str(was(k)) for p in ["/registry/"] for k in keys(p)])
      or unmet("the answer is not the node with that address"))
    check: |
      node=$(etcdctl get /answers/node --print-value-only | tr -d ' \n')
      etcdctl get "/registry/minions/$node" | grep -qF '"{{ip}}"' || fail "$node is not the node with the address {{ip}}"
    points: 3
    explain: >
      Nodes are stored under `/registry/minions`, their name in early versions of Kubernetes.
      `etcdctl get /registry --prefix --keys-only` lists all keys.

never:
  - when: missing("/registry/")
    say: A key under `/registry/` was deleted or changed.
    costs: 3
  - when: len(keys("/registry/")) > 141
    say: A key was added under `/registry/`. Only kube-apiserver should write there.
    costs: 2

par: {commands: 6}

explain: >
  Common errors are counting lines instead of keys, omitting the image tag, and writing under `/registry/`.
