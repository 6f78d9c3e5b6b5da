title: "Incident: a restarted member cannot rejoin"
summary: Recover a cluster whose peer certificate expired overnight.
lesson: failure-scenarios
minutes: 9
level: 4
cluster: {members: 3, epoch: "2026-11-23T23:59:30Z", tls: {peer: peer-tonight}}
start: |
  export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key
  etcdctl put name John
  sleep 40
  LEADER=$(lab status | awk '$3 == "leader" {print $1}')
  ODD=$(lab status | awk '$3 == "follower" {print $1}' | tail -n 1)
  lab stop $ODD
  lab start $ODD
  sleep 3
  for i in 1 2 3; do ETCDCTL_ENDPOINTS=https://10.0.0.1${LEADER#m}:2379 etcdctl put /pulse $i; done
  sleep 2

steps:
  - id: named
    title: Write the name of the member that could not rejoin to `/incident`
    until: str(committed("/incident")).strip() in [m.name for m in [[m for m in members if m != first.leader][-1]]]
    points: 2
    hints:
      - "`export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key`, then `etcdctl endpoint health`."
    explain: >
      It was restarted after midnight. The other two still use connections established before the certificate expired,
      and cannot open new ones.

  - id: whole
    title: Get all the data onto all three members, and write `/incident/over`
    until: committed("/incident/over") != None and leader and all([m.up and m.rev == leader.rev for m in members])
    check: |
      # If the file is still expired, the members were given the new certificate by flag.
      if openssl x509 -in certs/peer-tonight.crt -noout -checkend 0; then
        cmp -s certs/peer-tonight.crt certs/peer.crt || fail "certs/peer-tonight.crt differs from certs/peer.crt"
      fi
    hold: 1s
    points: 3
    hints:
      - Run `lab logs` for that member to see which certificate is rejected, and why.
      - >-
        All three members use `certs/peer-tonight.crt` and `certs/peer-tonight.key`. Copy `certs/peer.crt` and
        `certs/peer.key` over them.
    explain: >
      Replacing the file fixed all three members, including the two that would have failed at their next restart.

  - id: proven
    title: Restart the other two members one at a time, and let each rejoin
    until: >
      all([m.starts > 0 or m.name == str(committed("/incident")).strip() for m in members]) and len(voters) == 3 and
      all([m.healthy for m in voters])
    hold: 1s
    points: 2
    hints:
      - >-
        Certificates are checked only on new connections. Restart one member at a time, as in
        [Rotate certificates](/reference/rotate-certificates/). Here, use `lab stop` and `lab start`.

never:
  - when: version("/incident") > 2 or committed("/incident") != None and times_written("/incident") == 3
    say: "`/incident` was written too many times. Identify the member, delete the key, and write one name."
    costs: 1
  - when: quorum_lost
    say: Two members were down or still starting at the same time. Start over.
    fatal: true
  - when: >
      count([m.starts > 0 and m.rev >= first.revision for m in members]) == 2 and
      any([m.rev < first.revision for m in members]) and not leader
    say: Both healthy members were restarted before the third had rejoined. Start over.
    fatal: true

par: {commands: 9, unavailable: 4s}

explain: >
  An expired peer certificate goes unnoticed until a member restarts. The symptom appears on one member, but all members
  need the fix.
