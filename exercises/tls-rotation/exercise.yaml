title: Rotate a certificate without downtime
summary: Replace a certificate before it expires, while an application keeps writing.
lesson: certificates
minutes: 7
level: 3
cluster: {members: 3, epoch: "2026-11-23T23:58:00Z", tls: {server: server-tonight}}
start: |
  (n=0; while sleep 5; do n=$((n+1)); ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key etcdctl --command-timeout=1s put /pulse $n; done) > /dev/null 2>&1 &
  sleep 3

steps:
  - id: midnight
    title: Get past midnight with a valid certificate and no failed write to `/pulse`
    until: >
      (now >= 125 or unmet("it is not five seconds past midnight yet")) and (version("/pulse") >= 22 or
      unmet("the application has missed writes"))
    check: |
      for i in 1 2 3; do
        etcdctl --endpoints https://10.0.0.1$i:2379 --cacert certs/ca.crt --cert certs/client.crt --key certs/client.key \
          endpoint status || fail "A client cannot connect to m$i over TLS"
      done
      [ ! -e certs/server.crt ] || cmp -s certs/server-tonight.crt certs/server.crt ||
        fail "certs/server-tonight.crt differs from certs/server.crt"
    points: 4
    hints:
      - The certificate expires at midnight. `date` shows the current time.
      - Copy `certs/server.crt` and `certs/server.key` over `certs/server-tonight.crt` and `certs/server-tonight.key`. Run both copies on one line, because a mismatched pair fails the handshake. Then run `lab wait 125s`.
    explain: >
      New connections used the new certificate, and existing connections were not interrupted.

  - id: all-three
    title: Get a response from each member after midnight
    while: >
      now >= 120 or unmet("it is not past midnight yet")
    until: all([succeeded("health", m) or succeeded("Range", m) for m in members])
    hints:
      - After midnight, set `ETCDCTL_CACERT`, `ETCDCTL_CERT` and `ETCDCTL_KEY`, and run `etcdctl endpoint status`.

never:
  - when: any([not m.up for m in members])
    say: A member went down. Members reload their certificates for each connection, so they need no restart.
    fatal: true
  - when: failed("put", "/pulse")
    say: A write to /pulse failed, so the application saw an error.
    fatal: true

par: {commands: 4, unavailable: 1s}

explain: >
  Rotate certificates well before they expire. Replace the certificate and its key together, and then check each member.
