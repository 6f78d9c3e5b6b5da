title: Explore Kubernetes objects in /registry
summary: Answer questions about a Kubernetes cluster by reading its keys in etcd.
lesson: put-and-get
minutes: 8
level: 1
vary:
  ns: [shop, monitoring, kube-system]
  svc: [orders, cart, payments]
cluster: {members: 3, data: kubernetes}

any_order: true
steps:
  - id: pods
    title: Write the number of Pods in `{{ns}}` to `/answers/pods`
    until: str(committed("/answers/pods")).strip() == str(len(keys("/registry/pods/{{ns}}/")))
    hold: 2s
    hints:
      - Keys have the form `/registry/RESOURCE/NAMESPACE/NAME`.
      - "`etcdctl get /registry/pods/{{ns}}/ --prefix --keys-only | grep -c .` counts the lines that are not empty."
    explain: >
      `kubectl get pods -n {{ns}}` reads this prefix. etcd can select only by key range, so listing a namespace is cheap
      and searching by label is not.

  - id: address
    title: Write the cluster IP of the `{{svc}}` Service to `/answers/ip`
    until: >
      str(committed("/answers/ip")).strip().startswith("10.") and (("\"clusterIP\":\"" +
      str(committed("/answers/ip")).strip() + "\"") in str(was("/registry/services/specs/shop/{{svc}}")) or
      unmet("the answer is not the cluster IP of that Service"))
    points: 2
    hints:
      - "Services are under `/registry/services/specs/`."
      - Run `etcdctl get /registry/services/specs/shop/{{svc}} --print-value-only`, and look for `clusterIP`.
    explain: >
      The real API server writes this object as protobuf, not as JSON. The key is the same.

  - id: biggest
    title: Write the name of the Deployment in `shop` that has 4 replicas to `/answers/biggest`
    until: >
      committed("/answers/biggest") and ("\"replicas\":4" in str(was("/registry/deployments/shop/" +
      str(committed("/answers/biggest")).strip())) or unmet("the answer is not a Deployment with 4 replicas"))
    hold: 2s
    points: 2
    hints:
      - >-
        `etcdctl get /registry/deployments/shop/ --prefix` shows all four Deployments. Compare their `replicas` fields.
    explain: >
      You had to read four objects to find one. Controllers list objects once, and then watch for changes.

never:
  # The default rules reject a re-created key, so this one stays broken too.
  - when: missing("/registry/") or count([create(k) <= first.revision for k in keys("/registry/")]) < 141
    say: >-
      A key under /registry was deleted or changed, which on a real cluster damages a Kubernetes object. If you changed
      it, write its value back. If you deleted it and have no backup, start over.
    costs: 2
  - when: len(keys("/registry/")) > 141
    say: A key was added under /registry. Only kube-apiserver should write there. Delete the key.
    costs: 1

par: {commands: 7}

explain: >
  You read every namespace without authenticating. Unless etcd requires client certificates, anyone who can reach port
  2379 has full control of the Kubernetes cluster.
