title: Restore client access to etcd
summary: Find out why an application cannot connect to etcd over TLS, and fix it.
kind: exam
lesson: certificates
section: expired-certificates
minutes: 7
level: 3
vary:
  which: [server, peer]
  pki: [/etc/kubernetes/pki/etcd, /etc/etcd/pki]
  key: [/till/heartbeat, /pulse]
cluster: {members: 3, tls: true}
start: |
  mkdir -p {{pki}}
  cp certs/ca.crt certs/server.crt certs/server.key certs/peer.crt certs/peer.key {{pki}}/
  cp certs/{{which}}-expired.crt {{pki}}/{{which}}.crt
  cp certs/{{which}}-expired.key {{pki}}/{{which}}.key
  etcdctl --cacert=certs/ca.crt --cert=certs/client.crt --key=certs/client.key put {{key}} 0
fault: |
  lab stop all
  lab start all --cert-file={{pki}}/server.crt --key-file={{pki}}/server.key --peer-cert-file={{pki}}/peer.crt --peer-key-file={{pki}}/peer.key
  (n=0; while sleep 1; do n=$((n+1)); etcdctl --cacert=certs/ca.crt --cert=certs/client.crt --key=certs/client.key --command-timeout=2s put {{key}} $n; done) > /dev/null 2>&1 &
  sleep 8
allow:
  change: ["{{key}}"]
any_order: true

steps:
  - id: served
    title: The application writes `{{key}}` successfully again
    until: >
      mod("{{key}}") >= first.revision + 5 and version("{{key}}") >= 6 and not [r for r in asked("put", "{{key}}") if
      r.at > now - 5 and r.outcome not in ("acknowledged", "pending")] or
      unmet("the writes of the application are not succeeding")
    check: |
      for cert in {{pki}}/server.crt {{pki}}/peer.crt; do
        openssl x509 -in $cert -noout -checkend 0 > /dev/null || fail "$cert is not a valid certificate"
      done
    points: 4
    credit:
      - when: mod("{{key}}") > first.revision
        points: 2
    explain: >
      Replace a certificate together with its key, because a mismatched pair does not work. etcd reloads both files for
      every TLS handshake, so no restart is needed.

  - id: everyone
    title: All three members responded to you and have the same leader
    until: >
      mod("{{key}}") > first.revision and leader and
      all([m.leader == leader and (succeeded("health", m) or succeeded("Range", m)) for m in [m1, m2, m3]])
    points: 2
    explain: >
      Check every member. On a real cluster, each has its own certificate files.

  - id: named
    title: "`/answers/expired` identifies the expired certificate"
    until: >
      str(committed("/answers/expired")).strip() == "{{which}}" and version("/answers/expired") <= 2 and
      all([name == "{{which}}" or name not in r.value.lower() for r in asked("put", "/answers/expired") if r.done
      for name in ("server", "peer")])
    hold: 10s
    stays: true
    points: 2
    credit:
      - when: str(committed("/answers/expired")).strip() == "{{which}}"
        points: 1
    explain: >
      Clients report an expired server certificate directly. An expired peer certificate appears only in the members'
      logs, and clients see a timeout.

never:
  - when: any([m.reconfigured for m in members])
    say: A member is running with different flags. Restore the original flags.
    costs: 2
  - when: any([wiped(m) for m in members])
    say: A data directory was wiped, although its data was intact.
    costs: 2

par: {commands: 5}

explain: >
  Read the client's error first, and then `lab logs`. Replace only the expired certificate and its key. Replacing both
  certificates also works, but does not tell you which one expired. Disabling verification helps only your own commands,
  and the application still fails.
