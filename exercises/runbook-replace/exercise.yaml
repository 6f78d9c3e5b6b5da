title: "Runbook: replace a failed member"
summary: Write a script that finds and replaces a failed member while clients keep writing.
kind: runbook
lesson: replace-a-member
minutes: 20
level: 4
cluster: {members: 3, machines: 4}
start: |
  (n=0; while sleep 0.5; do n=$((n+1)); etcdctl --command-timeout=3s put /clients/counter $n; etcdctl --command-timeout=3s get /clients/counter; done) > /dev/null 2>&1 &
  sleep 8
fault: |
  GONE=m$((1 + $(date +%s%N | cut -c 10-16 | sed 's/^0*//;s/^$/0/') % 3))
  lab kill $GONE
  lab wipe $GONE
  sleep 3
allow:
  change: [/clients/counter]

steps:
  - id: removed
    title: The failed member is removed
    until: len(voters) <= 3 and all([m.up for m in voters if m != m4]) and leader
    points: 2
    hints:
      - The failed member depends on the seed. Identify it with `lab status` and `etcdctl member list`.
      - The cluster accepts a membership change only after the remaining members have been connected for 5 seconds.

  - id: well
    title: Three voting members are healthy and have all the data
    until: >
      not learners and len(voters) == 3 and leader and
      all([m.healthy and m.applied >= leader.applied - 3 for m in voters])
    hold: 3s
    points: 3
    hints:
      - >-
        Start m4 with an empty disk and `--initial-cluster-state=existing`. `etcdctl member add` prints the required
        settings.

never:
  - when: quorum_lost
    say: The cluster lost quorum. Remove the failed member before you add another.
    fatal: true

par: {commands: 14, unavailable: 5s}

explain: >
  A runbook must discover which member failed and look up its ID. Retry until the cluster accepts a change instead of
  sleeping for a fixed time.
