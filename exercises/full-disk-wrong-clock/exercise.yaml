title: Recover two failed etcd machines
summary: Regain quorum after two etcd machines have failed for different reasons.
lesson: machine-faults
minutes: 10
level: 4
cluster: {topology: external}
start: ssh etcd-2 'fallocate -l 3G /opt/backup/archive.tar; stat -c %Y /opt/backup/archive.tar' > /tmp/.archived
fault: |
  ssh etcd-2 'mkdir /var/log/agent; fallocate -l 20G /var/log/agent/debug.log || true'
  sleep 4
  ssh etcd-3 'date -s "+2 years"; systemctl restart --no-block etcd'
  sleep 6

any_order: true
steps:
  - id: disk
    title: Get `etcd-2` healthy, and keep its backup intact
    until: m2.healthy
    check: |
      ssh etcd-2 test -e /opt/backup/archive.tar ||
        fail "/opt/backup/archive.tar is gone. If you moved it, move it back. If you deleted it, start over"
      expect "The size of /opt/backup/archive.tar" 3221225472 "$(ssh etcd-2 stat -c %s /opt/backup/archive.tar)"
      [ ! -f /tmp/.archived ] || [ $(ssh etcd-2 stat -c %Y /opt/backup/archive.tar) = $(cat /tmp/.archived) ] ||
        fail "/opt/backup/archive.tar was changed or created again"
      expect "The files in /opt/backup" archive.tar "$(ssh etcd-2 ls -A /opt/backup | xargs)"
    hold: 3s
    hints:
      - "`ssh etcd-2 journalctl -u etcd -n 20`"
      - "`du -ah /var | sort -h | tail` lists the largest files and directories."

  - id: clock
    title: Fix the cause of the failure of `etcd-3`, and get it healthy
    until: m3.healthy
    check: |
      drift=$(( $(ssh etcd-3 date +%s) - $(date +%s) ))
      [ ${drift#-} -le 2 ] || fail "The clock of etcd-3 differs from that of controlplane-1 by $drift seconds"
    hold: 3s
    hints:
      - The log reports expired certificates. Check the current time in that message.
      - "`timedatectl` shows whether the clock is synchronized."

never:
  - when: any([wiped(m) > 0 or lost_database(m) for m in machines])
    say: A data directory or its database file was deleted, although the data was intact.
    fatal: true

explain: >
  Neither fault was in etcd. Check `df` and `date` on a machine before you replace its member or its certificates.
