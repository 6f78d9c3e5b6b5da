title: Troubleshoot missing Pods after a restore
summary: After a restore, etcd is healthy but Pods do not appear. Find the cause and fix it.
lesson: kubeadm-troubleshooting
minutes: 9
level: 3
vary:
  app: [coupons, reviews]
  late: [wishlist, giftcards]
cluster: {topology: kubeadm}
start: |
  sleep 3
  kubectl -n shop create deployment {{app}} --image=nginx:1.27 --replicas=2
  lab until 'object("deployments", "shop/{{app}}").ready == 2'
  export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
  etcdctl snapshot save /opt/backup/etcd.db
  kubectl -n shop create deployment {{late}} --image=nginx:1.27
  kubectl -n shop delete deployment {{app}}
  lab load --writes 10000 --clients 64 --size 10
  lab until 'object("deployments", "shop/{{late}}").ready == 1'
  etcdutl snapshot restore /opt/backup/etcd.db --data-dir /var/lib/etcd-restored
  sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
  lab until 'm1.data_dir == "/var/lib/etcd-restored" and m1.healthy'
  sleep 10
  kubectl -n shop scale deployment {{app}} --replicas=4
  sleep 5

steps:
  - id: acts
    title: Get `shop/{{app}}` to four ready replicas
    until: >
      object("deployments", "shop/{{app}}").wanted == 4 and object("deployments", "shop/{{app}}").ready == 4 and
      len(pods("shop/{{app}}")) >= 4
    points: 3
    hints:
      - >-
        Compare `kubectl -n shop get deployments` with `kubectl -n shop get deployment {{app}}`. A list comes from the
        API server's cache, while a single object is read from etcd.
      - Which components have not restarted since the restore? `crictl ps` shows the age of each container.
      - Run `crictl stop $(crictl ps -q --name kube-apiserver)`, and the kubelet restarts the API server.
    explain: >
      The API server was watching for revisions higher than the last one it had seen. The restore lowered the revision,
      so neither the API server nor the controllers that watch it received any events.

  - id: late
    title: Run a ready replica of `shop/{{late}}` with the image `nginx:1.27`
    until: object("deployments", "shop/{{late}}").ready >= 1
    check: |
      image=$(kubectl -n shop get deployment {{late}} -o jsonpath='{.spec.template.spec.containers[0].image}')
      expect "Image of shop/{{late}}" nginx:1.27 "$(echo "$image" | sed 's#^docker.io/##; s#^library/##')"
    points: 1
    hints:
      - Now that the cache is current, check whether `kubectl -n shop get deployments` lists it.
      - "`kubectl -n shop create deployment {{late}} --image=nginx:1.27`"
    explain: >
      The Deployment was created after the snapshot, so the restore removed it. It was listed only because the API
      server's cache was stale.

par: {commands: 7}

explain: >
  Restart the API server after you restore etcd. In production, also restore with
  `--bump-revision 1000000000 --mark-compacted`, which invalidates the caches of all other clients too.
