title: Rebuild a control plane node
summary: Return a control plane node and its etcd member to the cluster after a disk replacement.
kind: exam
lesson: kubeadm-ha
section: replace-a-failed-node
minutes: 12
level: 4
vary:
  n: ["2", "3"]
cluster: {topology: stacked}
start: |
  sleep 5
fault: |
  ssh controlplane-{{n}} "rm /etc/kubernetes/admin.conf; kubeadm reset -f; rm -r /root/.kube"
  until kubectl get node controlplane-{{n}} | grep -q NotReady; do sleep 2; done
allow:
  delete: ["nodes/controlplane-{{n}}"]

steps:
  - id: removed
    title: The failed etcd member of `controlplane-{{n}}` is removed
    until: not m{{n}}.voter and leader
    final: false # the node joins again
    points: 2
    explain: >
      A failed member counts toward the cluster size until you remove it. `kubeadm join` does not replace it: depending on the patch
      release, it fails its etcd health check, or starts an empty etcd under the old member ID, which usually panics.

  - id: joined
    title: "`controlplane-{{n}}` is `Ready` and runs an API server, and etcd has three healthy members"
    until: >
      len(voters) == 3 and leader and all([m.healthy and m.rev >= leader.rev - 5 for m in voters]) and
      process("controlplane-{{n}}", "kube-apiserver").up and object("nodes", "controlplane-{{n}}").state == "Ready" and
      not learners
    check: |
      kubectl -s https://controlplane-{{n}}:6443 get namespace default -o name ||
        fail "The API server on controlplane-{{n}} does not work"
      ssh controlplane-{{n}} pgrep -x kubelet || fail "The kubelet on controlplane-{{n}} is not running"
    hold: 5s
    points: 5
    credit:
      - when: m{{n}}.up and m{{n}}.rev > 1
        points: 2
    explain: >
      The token authenticates the new node, and the certificate key decrypts the cluster's CA files. kubeadm adds the
      etcd member as a learner, then promotes it.

never:
  - when: quorum_lost
    say: etcd lost quorum, which made every API server unavailable.
    costs: 3
    fatal: true
  - when: len(voters) > 3
    say: >-
      With four voting members and one of them down, any further failure loses quorum. Remove the failed member first.
    costs: 2

par: {commands: 6}

explain: >
  Remove the failed member, then join the machine as a new node. If `kubeadm join` fails partway, run `kubeadm reset` on
  that machine before you retry.
