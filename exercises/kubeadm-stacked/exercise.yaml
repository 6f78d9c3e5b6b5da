title: Create a stacked HA cluster with kubeadm
summary: Build a control plane of three nodes behind a load balancer.
lesson: kubeadm-ha
minutes: 12
level: 3
cluster: {topology: stacked}
start: |
  for host in node01 node02 controlplane-3 controlplane-2 controlplane-1; do
    ssh $host 'rm -rf /etc/kubernetes/admin.conf /root/.kube; kubeadm reset -f'
  done
allow:
  delete: ["*"]

steps:
  - id: initialized
    title: Create a cluster whose control plane endpoint is the load balancer
    check: |
      endpoint=$(kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' |
        from_yaml | jq -r '.controlPlaneEndpoint // ""')
      host=${endpoint%:6443}
      address=$(sed 's/#.*//' /etc/hosts | awk -v name="$host" '{ for (i = 2; i <= NF; i++) if ($i == name) print $1 }' | head -n 1)
      [[ ${address:-$host} =~ ^(10.0.0.30|lb)$ ]] || fail "The control plane endpoint is not the load balancer"
      kubectl --kubeconfig /etc/kubernetes/admin.conf -s https://$host:6443 get namespace default -o name ||
        fail "The API does not work through the load balancer"
    points: 2
    hints:
      - "`kubeadm init --control-plane-endpoint ADDRESS:PORT --upload-certs`"

  - id: joined
    title: Get three `Ready` control plane nodes, each with a healthy etcd member
    until: len(voters) == 3 and leader and all([m.healthy for m in voters])
    check: |
      for node in controlplane-1 controlplane-2 controlplane-3; do
        kubectl get nodes -l node-role.kubernetes.io/control-plane | grep -q "^$node  *Ready" ||
          fail "$node is not a Ready control plane node"
        kubectl -s https://$node:6443 get namespace default -o name || fail "The API server on $node does not work"
      done
    points: 3
    hints:
      - "`kubeadm init` prints two join commands. Use the one with `--control-plane`."

  - id: worker
    title: Make `node01` a `Ready` worker node
    lasting: node01/kubelet
    check: |
      kubectl get nodes -l '!node-role.kubernetes.io/control-plane' | grep -q '^node01  *Ready' ||
        fail "node01 is not a Ready worker node"
      peers=$(ssh node01 ss -tn | awk '$1 == "ESTAB" && $5 ~ /:6443$/ {print $5}' | sort -u | xargs)
      expect "The API addresses that node01 is connected to" 10.0.0.30:6443 "$peers"
    hints:
      - "`kubeadm token create --print-join-command`"

explain: >
  Choose the endpoint before you run `kubeadm init`. It is written into certificates and kubeconfig files, and the
  address of a single node would make that node a single point of failure.
