title: Install a three-member etcd cluster
summary: Turn three machines that have only an operating system into an etcd cluster.
lesson: install-etcd
minutes: 25
level: 3
cluster: {topology: bare}
allow:
  broken: {restart: [server-1]} # the API server may be a background job

steps:
  - id: cluster
    title: Form a healthy cluster of three members
    until: len(voters) == 3 and leader and all([m.healthy for m in voters])
    points: 3
    hints:
      - "Create the certificates first. The peer URLs are stored at the first start, including their scheme."
      - "`journalctl -u etcd` shows why a member rejects its peers. Check the SANs and the extended key usages."

  - id: secured
    title: Make the members use TLS and require client certificates
    check: |
      open=$(anonymous_urls | head -n 1)
      [ -z "$open" ] || fail "$open accepts connections without a certificate"
      cd /etc/etcd
      for n in 1 2 3; do
        etcdctl --endpoints https://10.0.0.1$n:2379 --cacert ca.crt --cert client.crt --key client.key member list ||
          fail "server-$n does not work with the files in /etc/etcd"
      done
      for url in $(etcdctl member list -w json | jq -r '.members[].clientURLs[]'); do
        case $url in http:*) fail "A member advertises $url, which does not use TLS" ;; esac
      done
    points: 2
    hints:
      - "Set `--trusted-ca-file` and `--client-cert-auth`, and their `--peer-` equivalents. Every listen URL must use `https`."

  - id: enabled
    title: Start and enable `etcd.service` on every machine
    check: |
      for host in server-1 server-2 server-3; do
        expect "etcd.service on $host" active "$(ssh $host systemctl is-active etcd)"
        expect "etcd.service on $host" enabled "$(ssh $host systemctl is-enabled etcd)"
      done
    hints:
      - "`systemctl enable` needs an `[Install]` section with `WantedBy=multi-user.target`."

  - id: rebooted
    title: Show that each member comes back automatically after a reboot
    reboot: [server-3, server-2, server-1]
    until: >
      all([process(name, "etcd").at_boot for name in ["server-1", "server-2", "server-3"]]) and
      all([m.healthy for m in voters])
    hold: 2s
    hints:
      - "Run `ssh server-2 reboot`, wait about 15 seconds, and continue with the next machine. Do not start etcd yourself."

  - id: connected
    title: Run a kube-apiserver on `server-1` that uses all three members
    check: |
      expect "Members that the API server uses" "server-1 server-2 server-3" "$(apiserver_members server-1)"
      kubectl get namespace default -o name
    points: 2
    hints:
      - "Set `--etcd-servers`, `--etcd-cafile`, `--etcd-certfile` and `--etcd-keyfile`."

explain: >
  Every member needs the same initial cluster list, and a certificate that covers its address. Clients need every
  endpoint, so that they keep working when a member fails.
