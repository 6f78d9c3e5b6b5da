title: Move from stacked to external etcd
summary: Move a running cluster's etcd from the control plane node to three dedicated hosts.
lesson: kubeadm-external-etcd
minutes: 25
level: 4
cluster: {topology: kubeadm, workers: 4}
start: |
  kubectl drain node0{2,3,4} --ignore-daemonsets --force &> /dev/null
  for n in 2 3 4; do ssh node0$n kubeadm reset -f &> /dev/null; done
  kubectl delete node node0{2,3,4}
  for n in 2 3 4; do ssh node0$n bash <<'END'
  mkdir -p /etc/systemd/system/kubelet.service.d
  cd /etc/systemd/system/kubelet.service.d
  cat > kubelet.conf <<CONFIG
  apiVersion: kubelet.config.k8s.io/v1beta1
  kind: KubeletConfiguration
  address: 127.0.0.1
  authentication: {webhook: {enabled: false}}
  authorization: {mode: AlwaysAllow}
  cgroupDriver: systemd
  staticPodPath: /etc/kubernetes/manifests
  CONFIG
  printf '[Service]\nExecStart=\nExecStart=/usr/bin/kubelet --config=%s\n' $PWD/kubelet.conf > 20-etcd.conf
  systemctl daemon-reload && systemctl restart kubelet
  END
  done
  for n in 2 3 4; do
    ssh node0$n mkdir -p /etc/kubernetes/pki/etcd
    scp /etc/kubernetes/pki/etcd/ca.* node0$n:/etc/kubernetes/pki/etcd/
    for name in server peer healthcheck-client; do ssh node0$n kubeadm init phase certs etcd-$name > /dev/null; done
    ssh node0$n rm /etc/kubernetes/pki/etcd/ca.key
  done
allow:
  change: [configmaps/kube-system/kubeadm-config]

steps:
  - id: moved
    title: Move etcd to three healthy members on `node02`, `node03` and `node04`
    until: len(members) == 3 and len(voters) == 3 and leader and all([m.healthy for m in voters])
    check: |
      for host in node02 node03 node04; do ssh $host pgrep -x etcd || fail "etcd does not run on $host"; done
      for file in $(grep -ls 'component: etcd' /etc/kubernetes/manifests/*); do fail "controlplane still has $file"; done
    points: 4
    hints:
      - "Add one learner at a time. `kubeadm init phase etcd local --config FILE` writes its manifest."
      - "Switch the API server before you remove the stacked member."

  - id: switched
    title: Make the API server use all three members
    check: |
      expect "Members that the API server uses" "node02 node03 node04" "$(apiserver_members controlplane)"
      kubectl get namespace default -o name
    points: 2
    hints:
      - "Change `--etcd-servers` in the API server's manifest."

  - id: recorded
    title: Describe the external etcd in `kubeadm-config`
    check: |
      etcd=$(kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | from_yaml |
        jq .etcd)
      echo "$etcd" | jq -e '.local == null' || fail "The ClusterConfiguration still has etcd.local"
      field() { echo "$etcd" | jq -er ".external.$1" || fail "The ClusterConfiguration has no etcd.external.$1"; }
      ids=$(for url in $(field endpoints | jq -r '.[]'); do
        [ ${url%%:*} = https ] || fail "The endpoint $url in the ClusterConfiguration does not use TLS"
        etcdctl --endpoints $url --cacert $(field caFile) --cert $(field certFile) --key $(field keyFile) endpoint status ||
          fail "The ClusterConfiguration's settings do not work for $url"
      done | cut -d, -f2 | sort -u)
      expect "Members in the ClusterConfiguration" 3 "$(echo "$ids" | grep -c .)"
    hints:
      - "`kubeadm init phase upload-config kubeadm --config FILE`"

explain: >
  Add the new members, switch the clients, and only then remove the old member. Update kubeadm's configuration too,
  because joins and upgrades generate their manifests from it.
