title: Grow the control plane to five nodes
summary: Join two more control plane nodes, so that the cluster tolerates two failures.
lesson: kubeadm-ha
minutes: 10
level: 3
cluster: {topology: stacked, workers: 4}
start: |
  for host in node03 node04; do ssh $host kubeadm reset -f; kubectl delete node $host; done

steps:
  - id: joined
    title: Grow to five `Ready` control plane nodes, each with a healthy etcd member
    until: len(voters) == 5 and leader and all([m.healthy for m in voters])
    check: |
      for node in controlplane-1 controlplane-2 controlplane-3 node03 node04; do
        kubectl get nodes -l node-role.kubernetes.io/control-plane | grep -q "^$node  *Ready" ||
          fail "$node is not a Ready control plane node"
        kubectl -s https://$node:6443 get namespace default -o name || fail "The API server on $node does not work"
      done
    points: 3
    hints:
      - "`kubeadm init phase upload-certs --upload-certs` prints a new certificate key."
      - "`kubeadm token create --print-join-command --certificate-key KEY`"

  - id: balanced
    title: Make HAProxy forward to all five API servers
    lasting: lb/haproxy
    check: |
      expect "haproxy.service on lb" active "$(ssh lb systemctl is-active haproxy)"
      loaded=$(ssh lb journalctl -u haproxy -o cat | grep 'started on port 6443' | tail -n 1)
      for address in 10.0.0.{11,12,13,33,34}:6443; do
        echo "$loaded" | grep -qF $address || fail "The running HAProxy has no usable server at $address"
        if echo "$loaded" | grep -qF "$address(backup)"; then fail "HAProxy uses $address only if all other servers fail"; fi
      done
    hints:
      - "Add `server` lines to `/etc/haproxy/haproxy.cfg` on `lb`, with the same options as the existing ones, then restart the service."

explain: >
  Five members tolerate two failures. kubeadm adds the etcd members and API servers, but does not update the load balancer.
