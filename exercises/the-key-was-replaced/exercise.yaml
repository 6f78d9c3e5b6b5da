title: Recover unreadable Secrets
summary: Make Secrets readable again after a careless change of the encryption key.
lesson: secrets-at-rest
minutes: 8
level: 4
vary:
  new: [november, december]
  app: [mail, payments]
cluster: {topology: kubeadm}
start: |
  sleep 3
  kubectl -n shop create secret generic {{app}} --from-literal=password=correct-horse
  F=/etc/kubernetes/pki/encryption.yaml
  printf 'apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers:\n  - aescbc:\n      keys:\n' > $F
  printf '      - name: spring\n        secret: %s\n  - identity: {}\n' $(head -c 32 /dev/urandom | base64) >> $F
  sed -i "s#- --etcd-servers#- --encryption-provider-config=$F\n    &#" /etc/kubernetes/manifests/kube-apiserver.yaml
  lab until --timeout 1m api
  sleep 6
  kubectl get secrets --all-namespaces -o json | kubectl replace -f -
fault: |
  F=/etc/kubernetes/pki/encryption.yaml
  cp $F /root/encryption.yaml.old
  sed -i "s#name: spring#name: {{new}}#; s#secret: .*#secret: $(head -c 32 /dev/urandom | base64)#" $F
  grep -oE '[A-Za-z0-9+/]{43}=' $F | sha256sum > /tmp/.key-sum
  crictl stop $(crictl ps -q --name kube-apiserver)
  sleep 15

steps:
  - id: ready
    title: Get the API server ready and able to read every Secret
    until: api and object("pods", "kube-system/kube-apiserver-controlplane").ready == 1
    check: |
      kubectl get secrets -A -o name || fail "The API server cannot read every Secret"
    hold: 2s
    points: 3
    hints:
      - >-
        `kubectl get secrets -A` reports which Secret is unreadable and why. `etcdctl get` shows the name of the key
        that encrypted it.
      - The file can list several keys. The first one encrypts, and all of them can decrypt.
      - >-
        The API server reads the file at startup. Run `crictl stop $(crictl ps -q --name kube-apiserver)`, and the
        kubelet restarts it.
    explain: >
      A single value that cannot be decrypted makes listing Secrets fail. The API server keeps running, but is not
      ready.

  - id: rewritten
    title: Get every Secret encrypted with the key `{{new}}`
    until: >
      api and (all([str(committed(k)).startswith("k8s:enc:aescbc:v1:{{new}}:") for k in keys("/registry/secrets/")]) or
      unmet("some Secrets in etcd are not encrypted with the new key"))
    check: |
      expect "The prefix of a new Secret" k8s:enc:aescbc:v1:{{new}}: \
        "$(apiserver_prefix controlplane /registry/secrets/default/new)"
      path=$(pgrep -a kube-apiserver | grep -o 'encryption-provider-config[= ][^ ]*' | tail -n 1 | sed 's/^[^= ]*.//')
      # The flag names a path in the container, which may be mounted from elsewhere on the node.
      [ -f "$path" ] || path=$(kubectl -n kube-system get pod kube-apiserver-controlplane -o json | jq -r --arg p "$path" '
        .spec | [.containers[0].volumeMounts[] as $m | select($p | startswith($m.mountPath)) | .volumes[] |
        select(.name == $m.name) | .hostPath.path + "/" + ($p | ltrimstr($m.mountPath))][-1] | rtrimstr("/")')
      config=$(sed 's/#.*//' "$path")
      first_key() { grep -oE '[A-Za-z0-9+/]{43}=' | head -n 1; }
      old=$(grep -s -A 1 'name: spring' /root/encryption.yaml.old | first_key)
      [ -z "$old" ] || [ "$old" != "$(echo "$config" | first_key)" ] ||
        fail "The key {{new}} in $path is the old key under a new name"
      [ ! -f /tmp/.key-sum ] || [ "$(echo "$config" | first_key | sha256sum)" = "$(cat /tmp/.key-sum)" ] ||
        fail "The key {{new}} in $path is not the one that your colleague made. If you have no copy of it, start over."
    lasting: controlplane/kube-apiserver
    hold: 3s
    points: 2
    hints:
      - With `{{new}}` as the first key, run `kubectl get secrets --all-namespaces -o json | kubectl replace -f -`.
    explain: >
      You can now remove the old key from the file. Retain a copy for as long as you retain backups that need it.

never:
  - when: >
      any([create(k) == 0 or create(k) > first.revision for k in ["/registry/secrets/shop/{{app}}",
      "/registry/secrets/billing/bank"]])
    say: A Secret was deleted or re-created. Applications depend on the original.
    costs: 3

par: {commands: 7}

explain: >
  Rotate a key in this order: add the new key after the old one on every control plane node, move it to the first
  position, rewrite all Secrets, then remove the old key.
