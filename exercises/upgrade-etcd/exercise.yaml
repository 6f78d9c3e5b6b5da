title: Upgrade an external etcd cluster
summary: Upgrade three members that run under systemd, one at a time.
lesson: etcd-upgrades
minutes: 12
level: 3
cluster: {topology: external}
start: |
  for n in 1 2 3; do
    ssh etcd-$n 'sed -i "s/^ExecStart=.*/& --experimental-initial-corrupt-check/" /etc/systemd/system/etcd.service
      echo ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=3h >> /etc/etcd/etcd.env
      systemctl daemon-reload; systemctl restart etcd'
  done
  sleep 3

steps:
  - id: snapshot
    title: Save a snapshot that etcd 3.6 can restore in `/root/before-upgrade.db`
    until: saved("/root/before-upgrade.db") and saved("/root/before-upgrade.db").rev >= first.revision
    check: |
      status=$(etcdutl snapshot status /root/before-upgrade.db -w json)
      expect "The storage version of the snapshot" 3.6.0 "$(echo "$status" | jq -r .version)"
      saved=$(stat -c %Y /root/before-upgrade.db)
      for m in etcd-1 etcd-2 etcd-3; do
        upgraded=$(ssh $m "journalctl -q -o json -u etcd -g 'starting an etcd server.*\"3[.]7[.]'" | head -n 1 |
          jq -r '.__REALTIME_TIMESTAMP[:-6]')
        [ $saved -le ${upgraded:-$saved} ] || fail "The snapshot was saved after $m had been upgraded"
      done
    hints:
      - "`grep etcd /etc/kubernetes/manifests/kube-apiserver.yaml` shows endpoints and certificates for `etcdctl snapshot save`."

  - id: upgraded
    title: Run v3.7.4 with the new storage version on all three members
    until: len(voters) == 3 and all([m.healthy for m in voters])
    check: |
      status=$(etcdctl endpoint status --cluster -w json)
      echo "$status" | jq -r '.[] | .Endpoint + " " + .Status.version' | while read endpoint version; do
        expect "The version of etcd at $endpoint" 3.7.4 $version
      done
      expect "Storage versions" 3.7.0 "$(echo "$status" | jq -r '.[].Status.storageVersion' | sort -u | xargs)"
    points: 2
    hints:
      - Replace `/usr/local/bin/etcd` on one machine at a time, as in [Upgrade etcd](/reference/upgrade-etcd/).
      - If the member does not start, read `journalctl -u etcd`. The new flag is `--feature-gates=InitialCorruptCheck=true`.

  - id: checks
    title: Keep both corruption checks enabled on every member
    check: |
      for m in etcd-1 etcd-2 etcd-3; do
        state=$(ssh $m journalctl -u etcd | awk '/starting an etcd server/ {new = /"3[.]7[.]/; initial = periodic = 0}
          /starting initial corruption check/ {initial = new} /enabled corruption checking/ {periodic = new}
          END {print initial, periodic}')
        case $state in
          0*) fail "The log of $m does not show the initial check running with the new version" ;;
          *0) fail "The log of $m does not show the periodic check enabled with the new version" ;;
        esac
      done
    points: 2
    hints:
      - Look for `unrecognized environment variable` in the journal, and then at `/etc/etcd/etcd.env`.
    explain: >
      A removed flag keeps etcd from starting. A removed environment variable only causes a warning, and its setting is lost.

  - id: rebooted
    title: Show that each member comes back with the new version after a reboot
    reboot: [etcd-1, etcd-2, etcd-3]
    until: all([process(m.name, "etcd").at_boot and m.healthy for m in voters])
    check: |
      for m in etcd-1 etcd-2 etcd-3; do
        ssh $m "journalctl -q -b -u etcd -g 'starting an etcd server'" | head -n 1 | grep -qF '"3.7.4"' ||
          fail "The latest boot of $m did not start v3.7.4"
      done
    hints:
      - "Run `ssh etcd-1 reboot`, and wait until that member is healthy before you continue with the next."

never:
  - when: quorum_lost
    say: The cluster lost its quorum. Start over.
    fatal: true

explain: >
  Migrate flags and variables first, and then upgrade one member at a time.
