title: Encrypt Secrets at rest
summary: Turn on encryption, so that etcd backups no longer reveal Secrets.
lesson: secrets-at-rest
minutes: 8
level: 3
vary:
  ns: [shop, billing]
  name: [mail, payments]
cluster: {topology: kubeadm}
start: |
  sleep 3
  kubectl -n {{ns}} create secret generic {{name}} --from-literal=password=correct-horse

steps:
  - id: new
    title: Turn on encryption for newly written Secrets
    until: >
      api and (any([str(committed(k)).startswith("k8s:enc:") for k in keys("/registry/secrets/")]) or
      unmet("no Secret in etcd is encrypted"))
    check: |
      [ "$(apiserver_prefix controlplane /registry/secrets/default/new)" != none ] ||
        fail "The API server on controlplane would store a new Secret without encryption"
    points: 3
    hints:
      - >-
        Write an `EncryptionConfiguration` file, and pass its path in the API server's `--encryption-provider-config`
        flag.
      - The first provider in the list encrypts new writes. Generate its key with `head -c 32 /dev/urandom | base64`.
      - >-
        If the API server does not start, read `crictl logs $(crictl ps -a -q --name kube-apiserver | head -n 1)`. Its
        container mounts `/etc/kubernetes/pki`, but not the parent directory.
    explain: >
      The API server does the encryption. etcd stores the result, and never sees the key.

  - id: all
    title: Get every Secret in etcd encrypted, and keep it readable
    until: >
      api and (all([str(committed(k)).startswith("k8s:enc:") for k in keys("/registry/secrets/")]) or
      unmet("some Secrets in etcd are not encrypted"))
    check: |
      kubectl get secrets -A -o name || fail "The API server cannot read every Secret"
    lasting: controlplane/kube-apiserver
    hold: 3s
    points: 2
    hints:
      - A Secret is encrypted only when it is written. Read all Secrets and write them back unchanged.
      - "`kubectl get secrets --all-namespaces -o json | kubectl replace -f -`"
    explain: >
      Replacing an object with an identical copy normally writes nothing. Here, the API server detects that the stored
      value does not use the current provider, and rewrites it.

never:
  - when: >
      any([create(k) == 0 or create(k) > first.revision for k in ["/registry/secrets/{{ns}}/{{name}}",
      "/registry/secrets/billing/bank"]])
    say: A Secret was deleted or re-created. Applications depend on the original.
    costs: 2

par: {commands: 8}

explain: >
  New backups still contain the passwords, in old revisions and free pages, until you compact etcd and defragment every
  member. *Remove a password from new backups* practices that. Old backups keep them, so change the passwords too. Back up
  the encryption key, and store it separately from the etcd backups.
