title: Find the cause of a slow request
summary: Use a member's log and metrics to explain a slow read after its cause has gone.
lesson: slow-requests
minutes: 10
level: 3
vary:
  member: [m1, m2, m3]
  cause: [disk, peer, read]
cluster: {members: 3, latency: 100us, fsync: 100us}
start: |
  lab stop all
  for m in m1 m2 m3; do lab start $m --warning-apply-duration=1ms; done
  lab until leader
  etcdctl put /config/mode live
  etcdctl move-leader $(etcdctl member list | grep -v ', {{member}},' | head -n 1 | cut -d, -f1)
  sleep 1
hide_setup: true
fault: |
  others=$(printf '%s\n' m1 m2 m3 | grep -v {{member}})
  ask() { ETCDCTL_ENDPOINTS=http://$1:2379 etcdctl "${@:2}" > /dev/null; }
  case {{cause}} in
    disk)
      lab disk {{member}} slow 600ms
      ask $(echo "$others" | head -n 1) put /config/mode live
      ask {{member}} get /carts/4711 ;;
    peer)
      for m in $others; do lab latency {{member}} $m 300ms; done
      sleep 1
      ask {{member}} get /carts/4711 ;;
    read)
      lab load --writes 1500 --clients 64
      sleep 1
      ask {{member}} get load/ --prefix ;;
  esac
  # The cause ends here, so that neither the diagram nor lab status reveals it.
  lab disk {{member}} ok
  lab latency 100us
  etcdctl del load/ --prefix
  sleep 2

steps:
  - id: located
    title: Write the member and the key of the slow read
    until: >
      (committed("/answer/member") != None or unmet("the key /answer/member does not exist")) and
      (committed("/answer/key") != None or unmet("the key /answer/key does not exist"))
    check: |
      key=/carts/4711
      if [ {{cause}} = read ]; then key=load/; fi
      [ "$(etcdctl get /answer/key --print-value-only)" = "$key" ] || fail "/answer/key is not the key of the slow read"
      [ "$(etcdctl get /answer/member --print-value-only)" = {{member}} ] || fail "/answer/member did not serve the slow read"
    points: 2
    hints:
      - >-
        Each member logs only its own requests. Search all three with
        `for m in m1 m2 m3; do echo $m; lab logs $m -n 200 | grep 'read-only range'; done`.
      - The key is in the `request` field.

  - id: diagnosed
    title: Write its cause
    until: >
      (committed("/answer/cause") != None or unmet("the key /answer/cause does not exist")) and
      (committed("/answer/cause") in ["disk", "peer", "read"] or
      unmet("/answer/cause is not disk, peer or read, in lowercase")) and
      committed("/answer/cause") == "{{cause}}"
    points: 3
    hints:
      - Is the warning's `response` large enough to explain the time?
      - >-
        If the response is small, the member waited. `curl -s http://m1:2379/metrics | grep wal_fsync_duration` shows
        whether m1 has had slow syncs.
    explain: >
      The size of the response identifies an expensive read. A slow disk and a slow peer can delay the same step of the
      trace, so you need the fsync metrics to tell them apart.

never:
  - when: committed("/answer/cause") in ["disk", "peer", "read"] and committed("/answer/cause") != "{{cause}}"
    say: The evidence points to another cause. Start over, and compare the size of the response with the fsync metrics.
    fatal: true

par: {commands: 8}

explain: >
  `apply request took too long` says that a request was slow, but not why. Read the size of the response, then the
  trace, then the disk metrics. Collect this evidence before you change anything.
