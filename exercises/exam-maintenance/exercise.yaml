title: Take a member down for maintenance
summary: Prepare a member for work on its machine while the cluster keeps running.
kind: exam
lesson: grow-and-shrink
section: transfer-leadership-before-maintenance
minutes: 6
level: 2
vary:
  who: [m1, m2, m3]
  key: [/maintenance/state, /machines/window]
cluster: {members: 3}
start: |
  etcdctl put /orders/1 1
  lab until leader
  sleep 6
  LEADER=$(etcdctl endpoint status | awk -F', ' '$9 == "true" {print $1}')
  ETCDCTL_ENDPOINTS=$LEADER etcdctl move-leader $(etcdctl member list | awk -F', ' '$3 == "{{who}}" {print $1}')
  sleep 2
any_order: true

steps:
  - id: down
    title: "{{who}} was stopped gracefully, with less than half a second without a leader"
    until: fault("stop", {{who}}) and (not up({{who}}) or {{who}}.starts > 0) and leader and unavailable < 0.5
    points: 3
    credit:
      - when: not up({{who}}) and leader
        points: 1
    explain: >
      Transfer leadership first by sending `move-leader` to the leader. A graceful stop also transfers it. If the leader
      is killed, the other members wait for an election timeout.

  - id: served
    title: "`{{key}}` was set to `open` while {{who}} was down"
    while: not up({{who}})
    until: any([r.done and r.value.strip() == "open" for r in asked("put", "{{key}}")])
    points: 2
    explain: >
      Two of three members form a quorum, but cannot tolerate another failure.

  - id: back
    title: "{{who}} has caught up, and `{{key}}` was then set to `closed`"
    while: "{{who}}.starts > 0 and {{who}}.up"
    until: >
      not called("MemberRemove") and len(members) == 3 and str(committed("{{key}}")).strip() == "closed" and
      succeeded("put", "{{key}}") and leader and {{who}}.healthy and {{who}}.applied == leader.applied
    final: true
    hold: 2s
    points: 2
    credit:
      - when: "{{who}}.starts > 0 and up({{who}})"
        points: 1
    explain: >
      The member kept its identity and data, and caught up from the leader's log. No membership change was needed.

never:
  - when: quorum_lost
    say: The cluster lost quorum. Two of the three members must be running.
    costs: 2
  - when: any([wiped(m) for m in machines])
    say: A data directory was wiped, although its data was intact.
    costs: 2

par: {commands: 7, unavailable: 500ms}

explain: >
  Before maintenance, check whether the member is the leader. If it is, transfer leadership before you stop it.
