title: Close an exposed etcd cluster
summary: Stop a worker node from reading etcd, while the Kubernetes API stays available.
lesson: restrict-client-port
minutes: 20
level: 4
vary:
  plain: [etcd-2, etcd-3]
cluster: {topology: external}
start: |
  pki=/etc/kubernetes/pki
  printf 'export ETCDCTL_%s\n' ENDPOINTS=https://10.0.0.11:2379 CACERT=$pki/etcd/ca.crt \
    CERT=$pki/apiserver-etcd-client.crt KEY=$pki/apiserver-etcd-client.key > ~/etcd.env
  . ~/etcd.env
  ssh {{plain}} "sed -i '/^ETCD_LISTEN_CLIENT_URLS/s#\$#,http://0.0.0.0:4001#' /etc/etcd/etcd.env"
  for host in etcd-1 etcd-2 etcd-3; do
    ssh $host "sed -i -E '/^ETCD_(CLIENT_CERT_AUTH|TRUSTED_CA_FILE)=/d' /etc/etcd/etcd.env; systemctl restart etcd"
    ssh $host 'mkdir -p /etc/iptables; iptables-save > /etc/iptables/rules.v4'
    printf '%s\n' '[Unit]' 'Description=Load the saved firewall rules' Before=etcd.service '' '[Service]' Type=oneshot \
      RemainAfterExit=yes 'ExecStart=/usr/sbin/iptables-restore /etc/iptables/rules.v4' '' '[Install]' WantedBy=multi-user.target |
      ssh $host 'cat > /etc/systemd/system/firewall.service; systemctl enable --now firewall'
  done
  ssh controlplane-2 "sed -i '/--etcd-certfile/d; /--etcd-keyfile/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
  sleep 3
  until kubectl -s https://controlplane-2:6443 get --raw /readyz && etcdctl endpoint health --cluster; do sleep 1; done

steps:
  - id: firewall
    title: Let only the API servers and each member's own machine connect to port 2379
    check: |
      for n in 1 2 3; do
        # The result can change only at the edge of a range that a rule names, or next to an allowed address.
        rules=$(ssh etcd-$n iptables -S)
        edges=$(echo "$rules" | awk '
          function show(a) { print int(a / 2^24) % 256 "." int(a / 2^16) % 256 "." int(a / 256) % 256 "." a % 256 }
          { for (i = 1; i < NF; i++) if ($i == "-s" && !seen[$(i+1)]++ && split($(i+1), p, "[./]") == 5) {
              a = ((p[1] * 256 + p[2]) * 256 + p[3]) * 256 + p[4]; show(a); show(a + 2^(32 - p[5])) } }')
        ports=$(echo "$rules" | awk '{ for (i = 1; i < NF; i++) if ($i ~ /^--(sports?|ports)$/)
          for (k = split($(i+1), p, "[,:]"); k > 0; k--) if (!seen[p[k]]++) print p[k], p[k] % 65535 + 1 }')
        for from in 10.0.0.{31,14,23} 1.0.0.1 $edges; do
          case $from in 10.0.0.1[123] | 10.0.0.2[12] | 127.*) continue ;; esac
          if nc -z -s $from etcd-$n 2379; then fail "$from can connect to etcd-$n on port 2379"; fi
          for port in ${ports:+1} $ports; do
            if nc -z -s $from -p $port etcd-$n 2379; then fail "$from can connect to etcd-$n on port 2379 from source port $port"; fi
          done
        done
        for from in controlplane-1 controlplane-2; do
          ssh $from nc -z etcd-$n 2379 || fail "$from cannot connect to etcd-$n on port 2379"
        done
        ssh etcd-$n nc -z 127.0.0.1 2379 || fail "Backups and health checks on etcd-$n cannot connect to 127.0.0.1:2379"
        for from in etcd-1 etcd-2 etcd-3; do
          [ $from = etcd-$n ] || ssh $from nc -z etcd-$n 2380 || fail "$from cannot connect to etcd-$n on port 2380"
        done
      done
    points: 2
    hints:
      - "`ssh etcd-1 ss -tn sport = :2379` shows the connected clients. Local jobs connect through the interface `lo`."
      - Append the `ACCEPT` rules first, and then one that rejects everything else for port 2379. Test each member before the next.

  - id: certificates
    title: Require a client certificate on every client URL, and keep both API servers connected
    check: |
      expect "URLs that accept a client without a certificate" "" "$(anonymous_urls)"
      for node in controlplane-1 controlplane-2; do
        expect "Members that the API server on $node can use" "etcd-1 etcd-2 etcd-3" "$(apiserver_members $node)"
      done
      kubelet=/var/lib/kubelet/pki/kubelet-client-current.pem
      for host in etcd-1 etcd-2 etcd-3; do
        if etcdctl --endpoints https://$host:2379 --cacert /etc/kubernetes/pki/etcd/ca.crt --cert $kubelet --key $kubelet get none 2>/dev/null; then
          fail "$host accepts a kubelet's certificate"
        fi
      done
    points: 2
    hints:
      - Before you change etcd, compare the `--etcd-*` flags of both API servers, and the client URLs of all members.
      - >-
        Set `ETCD_CLIENT_CERT_AUTH=true` and `ETCD_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt`, and remove any
        `http://` client URL. Restart one member at a time.

  - id: rebooted
    title: Show that the port stays closed after a reboot of each etcd machine
    reboot: [etcd-1, etcd-2, etcd-3]
    until: all([process(m.name, "etcd").at_boot and m.healthy for m in voters])
    check: |
      for host in etcd-1 etcd-2 etcd-3; do
        if ssh $host systemctl is-failed firewall; then fail "firewall.service on $host has failed; see journalctl -u firewall"; fi
        if nc -z -s 10.0.0.31 $host 2379; then fail "After its reboot, $host accepts connections from node01 again"; fi
      done
    hints:
      - Save the rules with `iptables-save > /etc/iptables/rules.v4`, and reboot one machine at a time.

never:
  # The required reboots cause elections, and one of those can fail both API servers' health checks for 2 s.
  - when: api_down > 5
    say: No API server could reach etcd, so the API was down. Start over, and allow each client before you deny the rest.
    fatal: true
  - when: quorum_lost
    say: etcd lost its quorum. Start over, and change one member at a time.
    fatal: true

par: {commands: 12}

explain: >
  Find the clients, admit them, and only then refuse everything else, one member at a time. That order applies to both
  firewall rules and certificates. A firewall stops other machines, and certificates stop other processes on the allowed ones.
