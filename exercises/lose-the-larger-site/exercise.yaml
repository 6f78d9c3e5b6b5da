title: Lose the larger site, and keep it out
summary: Recover in the smaller data center, and keep the old members from returning.
lesson: two-data-centers
minutes: 25
level: 4
vary:
  ahead: [4, 5]
cluster:
  members: 5
  sites: ["east=3", "west=m4,m5,m6"]
start: |
  etcdctl move-leader $(etcdctl member list | grep 10.0.0.11 | cut -d, -f1)
  export ETCDCTL_ENDPOINTS=http://10.0.0.11:2379
  etcdctl put /active-site east
  for i in 1 2 3; do etcdctl put /orders/$i paid; done
  sleep 0.3
  lab cut m1 m$((9 - {{ahead}}))
  for i in 4 5; do etcdctl put /orders/$i paid; done
  sleep 0.3
fault: |
  lab site east west cut
  ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl put /orders/6 paid
  lab site east off
  sleep 2
  (
    until lab site | grep -q '^east  *on'; do sleep 1; done
    # With the link up, a member that --force-new-cluster removed would exit before the job finds it.
    (sleep 5; lab site east west heal) &
    # The invoicing job. It writes only through a member that has not heard of the failover.
    while sleep 1; do
      for i in 1 2 3 4 5; do
        export ETCDCTL_ENDPOINTS=http://10.0.0.1$i:2379
        active=$(etcdctl get /active-site --print-value-only --command-timeout=300ms) &&
          [ "$active" != west ] && etcdctl put /invoices/east sent --command-timeout=1s
      done
    done
  ) > /dev/null 2>&1 &

allow:
  change: [/active-site]
  broken: {removed: 2}

steps:
  - id: recovered
    title: Recover in west with all the orders that reached it, and set `/active-site` to `west`
    until: leader and acked("/active-site") == "west"
    check: |
      for i in 1 2 3 4 5; do
        [ "$(etcdctl get /orders/$i --print-value-only)" = paid ] || fail "/orders/$i reached west, but is missing"
      done
    points: 3
    hints:
      - Two of five members cannot change the membership, so they need a new cluster. Do they have the same data?
      - >-
        Save a snapshot from m4 and from m5, and compare their revisions with `etcdutl snapshot status`. Restore both
        members from the newer one, with the new token and the revision bump of
        [Recover without a quorum](/reference/recover-without-quorum/).
    explain: >
      East also acknowledged `/orders/6`, just after the link to west failed. Three of five members were enough to commit
      it, so the recovered cluster does not have it.

  - id: fenced
    title: Restore the power in east, without letting the old cluster form a quorum
    until: site("east").on and leader
    hold: 10s
    points: 3
    hints:
      - >-
        m1, m2 and m3 start as soon as they have power, and they are three of the old five. Act before that: see
        [Fence a lost site](/reference/fence-site/).
      - >-
        `lab firewall m1 2380 drop` works while m1 has no power. Disconnect each old member completely, by blocking both 2380
        and 2379. Then run `lab site east on`.
    explain: >
      The fence was in place before the power returned. A new cluster token would not have been enough, because clients
      do not check it. Nor would `--force-new-cluster`: the old members keep running until they reach west.

  - id: rejoined
    title: Finish with one cluster of at least three healthy voting members, in both sites
    until: >
      (m1.state == "down" or m1 in members or restored(m1) or unmet("m1 still belongs to the old cluster. Stop it")) and
      (m2.state == "down" or m2 in members or restored(m2) or unmet("m2 still belongs to the old cluster. Stop it")) and
      (m3.state == "down" or m3 in members or restored(m3) or unmet("m3 still belongs to the old cluster. Stop it")) and
      (m4.state == "down" or m4 in members or restored(m4) or unmet("m4 still belongs to the old cluster. Stop it")) and
      (m5.state == "down" or m5 in members or restored(m5) or unmet("m5 still belongs to the old cluster. Stop it")) and
      all([site(s).voters for s in sites]) and (len(voters) >= 3 or unmet("there are fewer than three voting members")) and
      leader and all([m.healthy and m.leader == leader for m in voters])
    check: expect /active-site west "$(etcdctl get /active-site --print-value-only)"
    points: 2
    hints:
      - Stop all three old members before you open a port. An old data directory cannot join the new cluster.
      - >-
        Move `m1.etcd` away, and open both ports of m1. Then add it as a new member, as in
        [Replace a member](/reference/replace-member/).

never:
  - when: acked("/invoices/east")
    say: >-
      The invoicing job wrote to the old cluster, so two clusters have accepted writes. Start over, and fence
      every old member before the power returns.
    fatal: true
  # This looks only at the moment of the start, so that the fence may be removed once the old members have stopped.
  - when: >
      acked("/active-site") == "west" and
      all([m.starts == 1 and m.peer_port and not (m.reconfigured or restored(m) or wiped(m)) for m in [m1, m2, m3]]) and
      any([now - m.started_at < 0.02 for m in [m1, m2, m3]]) and
      any([all([not cut(m, o) and not cut(o, m) for o in [m1, m2, m3] if o != m]) for m in [m1, m2, m3]])
    say: >-
      m1, m2 and m3 started with open peer connections, so they can form a quorum and accept writes. Blocking port 2379
      does not prevent that. Start over, and fence them before the power returns.
    fatal: true
  # Every quorum of the old cluster includes a member in east.
  - when: >
      acked("/active-site") == "west" and
      any([m.starts == 1 and m.leader and not (m.reconfigured or restored(m)) for m in [m1, m2, m3]])
    say: >-
      The old cluster elected a leader, so it could accept writes. Start over, and keep its members fenced until you have
      stopped them.
    fatal: true
  - when: site("east").on and acked("/active-site") != "west"
    say: East had power before `/active-site` was `west`. Start over.
    fatal: true
  - when: not site("east").on and m1.starts == 0 and not site("east").cut_from
    say: The link between the sites cannot work before east has power. It must stay cut, as `lab site east west cut` leaves it.
  - when: >
      not site("east").cut_from and
      any([m.starts == 1 and not (m.reconfigured or restored(m)) for m in [m1, m2, m3]]) and
      all([m.starts == 0 or m.starts == 1 and now - m.started_at < 4.5 for m in [m1, m2, m3]])
    say: You healed the link early, but a fence must also work while west is unreachable. Start over.
    fatal: true
  - when: sites_changed
    say: The sites and their round trips are given. Start over.
    fatal: true

par: {commands: 28}

explain: >
  A failover between two sites is a manual recovery that can lose acknowledged writes, and the old majority can return
  without knowing that it happened. Fence it first, and let its machines return only as new members. With a voting member
  in a third site, etcd would have failed over automatically, without losing a write. Blocking only port 2379 is not a
  fence: it keeps this job out, but the old members still elect a leader, and accept writes from clients on their own
  machines, such as stacked API servers.
