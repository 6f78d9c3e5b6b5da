title: Replace an expired server certificate
summary: Let clients connect again after the members' certificate has expired.
lesson: certificates
minutes: 7
level: 3
cluster: {members: 3, tls: {server: server-expired}}
start: |
  (n=0; while sleep 1; do n=$((n+1)); ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key etcdctl --command-timeout=2s put /pulse $n; done) > /dev/null 2>&1 &

steps:
  - id: why
    title: Reproduce the TLS error
    until: >
      any([r.cause == "tls" for r in asked("get") + asked("health") + asked("MemberList")]) or exits(60) or
      count([r.cause == "tls" for r in asked("put")]) > count([r.cause == "tls" for r in asked("put", "/pulse")]) or
      unmet("none of your requests has failed in the TLS handshake with a member's client port")
    hints:
      - "`export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key`, then `etcdctl get /pulse`, and read the warning above the last line."
    explain: >
      The error is `certificate has expired or is not yet valid`. The members are healthy and have a leader, but clients
      reject their certificate.

  - id: pulse
    title: Make all members serve a valid certificate, and let the application write `/pulse` five times
    until: >
      version("/pulse") >= 5 and not [r for r in asked("put", "/pulse") if r.at > now - 5 and r.outcome not in
      ("acknowledged", "pending")] or unmet("the application has not made five writes in a row")
    check: |
      for i in 1 2 3; do
        etcdctl --endpoints https://10.0.0.1$i:2379 --cacert certs/ca.crt --cert certs/client.crt --key certs/client.key \
          endpoint status || fail "A client cannot connect to m$i over TLS"
      done
    points: 3
    hints:
      - The members read `certs/server-expired.crt` and its key at every TLS handshake.
      - "Overwrite both files: run `cp certs/server.crt certs/server-expired.crt`, and do the same for the key."
    explain: >
      The fix required no restart and no change to the clients.

  - id: undisturbed
    title: Do not stop or restart any member
    until: version("/pulse") >= 5 and all([m.up and m.starts == 0 for m in members])
    hints:
      - Replace the files while the members are running.

never:
  - when: any([m.starts > 0 for m in [m1, m2, m3]])
    say: A member was restarted, which the task does not allow. Start over, and replace the files instead.
    fatal: true

par: {commands: 5, unavailable: 1s}

explain: >
  kubeadm certificates are valid for one year. Check them with `kubeadm certs check-expiration`, and alert before they
  expire.
