title: Complete a failed etcd downgrade
summary: Finish a rollback that has left one stacked etcd member down.
lesson: upgrades
minutes: 10
level: 4
cluster: {topology: stacked}
start: |
  for n in 1 2 3; do ssh controlplane-$n "sed -i 's#/etcd:.*#/etcd:3.7.4-0#' /etc/kubernetes/manifests/etcd.yaml"; sleep 6; done
  sleep 4
  kubectl -n shop create configmap written-after-upgrade
fault: |
  ssh controlplane-3 "sed -i 's#/etcd:.*#/etcd:3.6.16-0#' /etc/kubernetes/manifests/etcd.yaml"
  sleep 5

steps:
  - id: healthy
    title: Get all three members healthy
    until: len(voters) == 3 and all([m.healthy for m in voters])
    hints:
      - On `controlplane-3`, find the etcd container with `crictl ps -a`, and read its log.
      - Only the newer image can read the data. The cluster version does not change while a member is down.

  - id: downgraded
    title: Run etcd 3.6 on all three members
    until: len(voters) == 3 and all([m.healthy for m in voters])
    check: |
      status=$(etcdctl endpoint status --cluster -w json)
      echo "$status" | jq -r '.[] | .Endpoint + " " + .Status.version' | while read endpoint version; do
        expect "The version of etcd at $endpoint" 3.6 ${version%.*}
      done
      expect "Storage versions" 3.6.0 "$(echo "$status" | jq -r '.[].Status.storageVersion' | sort -u | xargs)"
    points: 3
    hints:
      - Run `etcdctl downgrade enable 3.6`, and wait until `etcdctl endpoint status --cluster` shows storage version 3.6.0.
      - Change the image on one node at a time.

never:
  - when: quorum_lost
    say: The cluster lost its quorum. Start over.
    fatal: true

explain: >
  Lower the cluster version while every member runs the newer release. Only then can the older release read the data.
