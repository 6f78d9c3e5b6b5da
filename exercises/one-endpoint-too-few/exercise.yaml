title: Update the etcd endpoints of the API servers
summary: Keep the API servers connected after an external etcd member was removed.
lesson: topologies
minutes: 10
level: 3
vary:
  n: ["1", "2", "3"]
cluster: {topology: external}
start: |
  sleep 3
  kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' > /tmp/.kubeadm-config
fault: |
  kubectl -n kube-system get configmap kubeadm-config -o yaml | sed -e '/- https:..10.0.0.1[^{{n}}]:2379/d' | kubectl replace -f -
  for c in controlplane-1 controlplane-2; do
    ssh $c "sed -i 's#--etcd-servers=.*#--etcd-servers=https://10.0.0.1{{n}}:2379#' /etc/kubernetes/manifests/kube-apiserver.yaml"
  done
  sleep 8
  lab power etcd-{{n}} off
  sleep 6
  export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/apiserver-etcd-client.crt ETCDCTL_KEY=/etc/kubernetes/pki/apiserver-etcd-client.key
  export ETCDCTL_ENDPOINTS=$(for i in 1 2 3; do [ $i = {{n}} ] || echo https://10.0.0.1$i:2379; done | paste -s -d ,)
  etcdctl member remove $(etcdctl member list | awk -F', ' '$3 == "etcd-{{n}}" {print $1}')
  for c in controlplane-1 controlplane-2; do ssh $c pkill kube-apiserver; done
  sleep 25
allow:
  change: ["configmaps/kube-system/kubeadm-config#data.ClusterConfiguration"]
  broken: {removed: "etcd-{{n}}"}

steps:
  - id: one
    title: Get an API server responding
    until: api
    hold: 5s
    points: 1
    hints:
      - >-
        Check the API server container with `crictl ps -a`, and [read its log](/lessons/kube-apiserver/) with
        `crictl logs ID`.
      - >-
        List the members from an etcd machine, or with the certificates in the API server's manifest: `etcdctl member
        list --endpoints=… --cacert=… --cert=… --key=…`
      - "`--etcd-servers` takes a comma-separated list of URLs, without spaces."
    explain: >
      etcd had quorum throughout, but the API servers were not configured to use the other members.

  - id: both
    title: Get both API servers working and using both remaining members
    until: process("controlplane-1", "kube-apiserver").up and process("controlplane-2", "kube-apiserver").up
    check: |
      expected=$(printf 'etcd-%s\n' 1 2 3 | grep -v {{n}} | xargs)
      for node in controlplane-1 controlplane-2; do
        expect "Members that the API server on $node uses" "$expected" "$(apiserver_members $node)"
        kubectl -s https://$node:6443 get namespace default -o name || fail "The API server on $node does not work"
      done
    hold: 5s
    points: 2
    hints:
      - "`kubectl` connects to only one API server. Check the other with `ssh controlplane-2 crictl ps -a`."
    explain: >
      Each control plane node has its own manifest. If you fix only one, the cluster appears healthy until that node
      fails.

  - id: config
    title: Make `kubeadm-config` list exactly the remaining members
    until: api
    check: |
      config=$(kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | from_yaml)
      field() { echo "$config" | jq -er ".$1" || fail "kubeadm-config no longer has the field $1"; }
      ids=$(for url in $(field etcd.external.endpoints | jq -r '.[]'); do
        [[ $url == https://* && $url != *,* ]] || fail "The endpoint $url in kubeadm-config is not a single https URL"
        etcdctl --endpoints $url --cacert $(field etcd.external.caFile) --cert $(field etcd.external.certFile) \
          --key $(field etcd.external.keyFile) endpoint status || fail "The settings in kubeadm-config do not work for $url"
      done | cut -d, -f2 | sort -u)
      expect "Members in kubeadm-config" 2 "$(echo "$ids" | grep -c .)"
      [ -f /tmp/.kubeadm-config ] || exit 0
      changed=$(from_yaml < /tmp/.kubeadm-config | jq -r --argjson now "$config" 'del(.etcd.external) | . as $before |
        [paths(scalars)] | map(select(. as $p | ($before | getpath($p)) != ($now | getpath($p))) | map(tostring) | join(".")) | join(", ")')
      [ -z "$changed" ] || fail "These settings in kubeadm-config have changed or are gone: $changed"
    points: 2
    hints:
      - >-
        Run `kubectl -n kube-system get configmap kubeadm-config -o yaml > config.yaml`, correct the list under
        `endpoints:`, then run `kubectl replace -f config.yaml`.
    explain: >
      `kubeadm upgrade` regenerates the manifests from this configuration, which would have brought back the old
      endpoint.

never:
  - when: quorum_lost
    say: etcd lost quorum, but the two remaining members must keep running. Start over.
    fatal: true

par: {commands: 6}

explain: >
  With external etcd, list every member in the flags of every API server. Add a third member soon, because a two-member
  cluster cannot tolerate a failure.
