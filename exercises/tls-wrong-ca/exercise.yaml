title: Troubleshoot a member that its peers reject
summary: Bring back a member that was restarted with an untrusted peer certificate.
lesson: certificates
minutes: 7
level: 3
cluster: {members: 3, tls: true}
start: |
  etcdctl --cacert=certs/ca.crt --cert=certs/client.crt --key=certs/client.key put name John
  sleep 2
fault: |
  export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key
  ODD=$(lab status | awk '$3 == "follower" {print $1}' | head -n 1)
  LEADER=$(lab status | awk '$3 == "leader" {print $1}')
  lab stop $ODD
  lab start $ODD --peer-cert-file=certs/peer-other-ca.crt --peer-key-file=certs/peer-other-ca.key
  sleep 3
  for i in 1 2; do ETCDCTL_ENDPOINTS=https://10.0.0.1${LEADER#m}:2379 etcdctl put pulse $i; done
  sleep 1

steps:
  - id: found
    title: Write the name of the member with the untrusted certificate to `/tls/odd`
    until: leader and str(committed("/tls/odd")).strip() in [m.name for m in members if m.rev < leader.rev - 1]
    final: false
    points: 2
    hints:
      - >-
        Set `ETCDCTL_CACERT`, `ETCDCTL_CERT` and `ETCDCTL_KEY` to the three client files. Then use
        `etcdctl endpoint status` to find the member that is behind.
      - The logs show why connections were rejected. For example, run `lab logs m1`.
    explain: >
      The other two members reject connections to and from this member with `certificate signed by unknown authority`.

  - id: trusted
    title: Get the member named in `/tls/odd` trusted again, and `/tls/mended` onto all three members
    until: >
      committed("/tls/mended") != None and leader and all([m.healthy and m.rev == leader.rev for m in [m1, m2, m3]]) and
      str(committed("/tls/odd")).strip() == [m.name for m in members if m != first.leader][0] and
      (all([m.name == str(committed("/tls/odd")).strip() for m in members if m.reconfigured]) or
      unmet("one of the other two members has different flags. Restore its original flags"))
    hold: 1s
    check: |
      expect "Number of trusted CAs in certs/ca.crt" 1 "$(grep -c 'BEGIN CERTIFICATE' certs/ca.crt)"
    points: 3
    hints:
      - The other members trust `certs/peer.crt`, whose key is `certs/peer.key`.
      - >-
        For m2, run `lab stop m2` and then `lab start m2 --peer-cert-file=certs/peer.crt
        --peer-key-file=certs/peer.key`.
      - Alternatively, overwrite the untrusted certificate and its key. etcd reloads them for every TLS handshake.
    explain: >
      Every peer certificate must be signed by a CA that all members trust. Client certificates can use a separate CA.

never:
  - when: version("/tls/odd") > 2 or committed("/tls/odd") != None and times_written("/tls/odd") == 3
    say: You wrote /tls/odd more than twice. Delete the key, identify the member, and write only its name.
    costs: 1

par: {commands: 9, unavailable: 1s}

explain: >
  A member with an untrusted peer certificate appears to be down. Check the logs to find the cause.
