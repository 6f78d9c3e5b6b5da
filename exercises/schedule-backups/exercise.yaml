title: Schedule backups and defragmentation
summary: Set up recurring etcd maintenance on a control plane node that has no backups.
lesson: scheduled-backups
minutes: 12
level: 3
cluster: {topology: kubeadm, epoch: "2026-11-23T14:36:50Z"}

steps:
  - id: scheduled
    title: Schedule a job, and let it save two snapshots in `/opt/backup`
    check: |
      runs() {
        for timer in $(systemctl list-timers --no-legend | awk '{print $(NF-1)}'); do
          if [ -n "$(systemctl show $timer -p LastTriggerUSec --value)" ]; then
            journalctl -q -o json -S -200s -u "$(systemctl show $timer -p Unit --value)" -g '^Starting'
          fi
        done
        journalctl -q -o json -S -200s -t CRON -g CMD
      }
      times=$(runs | jq -r '.__REALTIME_TIMESTAMP[:-6]' | sort -n | tail -n 8)
      [ -n "$times" ] || fail "No cron job or timer has run recently"
      IFS=$'\n' # a file name may have spaces
      found=() newer=
      for file in $(ls -t /opt/backup/*.db 2> /dev/null | head -n 5); do
        saved=$(stat -c %Y $file)
        [ -n "$(written_by $file)" ] || continue
        if [ -n "$newer" ] && cmp -s $file $newer; then continue; fi # a copy, such as latest.db
        for time in $times; do
          if [ $saved -ge $time ] && [ $saved -le $((time + 59)) ] && etcdutl snapshot status $file > /dev/null; then
            found+=($saved)
            newer=$file
            break
          fi
        done
      done
      [ ${#found[@]} -ge 2 ] || fail "Recent snapshots from a scheduled job: expected 2, found ${#found[@]}"
      gap=$((found[0] - found[1]))
      [ $gap -ge 50 ] && [ $gap -le 70 ] || fail "The last two snapshots are $gap seconds apart, not a minute"
    final: false
    points: 2
    hints:
      - A scheduled job does not inherit your shell's variables. Set the certificate paths in the script.
      - Use `OnCalendar=minutely` in a timer, or `* * * * *` in a crontab. Put the date and time in the file name.
      - "`journalctl -u UNIT` and `journalctl -u cron` show whether the job ran."

  - id: defragmented
    title: Have etcd defragmented after each snapshot
    check: |
      # Prints, for each snapshot that etcd has sent, whether a defragmentation followed within 10 seconds.
      followed=$(crictl logs "$(crictl ps -q --name '^etcd$')" 2>&1 | grep -E 'successfully sent|starting defragment' |
        tail -n 12 | jq -rs 'map(.at = (.ts[:19] + "Z" | fromdate)) | . as $log | keys[] |
          select($log[.].msg | test("sent")) |
          [$log[.], $log[. + 1]] | .[1].msg == "starting defragment" and .[1].at - .[0].at <= 10')
      [ "$(echo "$followed" | tail -n 2 | xargs)" = "true true" ] ||
        fail "etcd was not defragmented within 10 seconds after each of the last two snapshots"
    final: false
    hints:
      - Add `etcdctl defrag --command-timeout=10m` to the script, after the snapshot, and wait for two more runs.

  - id: rebooted
    title: Show that the job runs automatically after a reboot
    reboot: controlplane
    until: machine("controlplane").boots > 0 and m1.defragmented > 0
    check: |
      times() { journalctl -q -b -o json "$@" | jq -r '.__REALTIME_TIMESTAMP[:-6]'; }
      now=$(date +%s) boot=$(times -g '^Linux version')
      from_boot() {
        systemctl is-active -q $1 && [ "$(times -u $1 -g ^Start | head -n 1)" = $boot ]
      }
      runs() {
        for timer in $(systemctl list-timers --no-legend | awk '{print $(NF-1)}'); do
          service=$(systemctl show $timer -p Unit --value)
          from_boot $timer && [ -n "$(systemctl show $timer -p LastTriggerUSec --value)" ] || continue
          next=$(systemctl show $timer -p NextElapseUSecRealtime --value)
          [ $(date -d "${next:-now}" +%s) -le $((now + 70)) ] || continue
          readarray -t calendars <<< "$(systemctl cat $timer | sed -n 's/^ *OnCalendar=//p')"
          systemctl cat $timer | grep -q '^ *OnUnit' || [ $(longest_wait --calendar "${calendars[@]}") -le 70 ] || continue
          # A timer that only counts from its service's last run needs the boot to start that service.
          if systemctl cat $timer | grep -qE '^ *On(Calendar|Boot|Startup|Active)' ||
            [ "$(times -u $service -g ^Start | head -n 1)" = $boot ]; then
            times -u $service -g ^Starting
          fi
        done
        readarray -t schedules <<< "$(cat /etc/crontab /etc/cron.d/* /var/spool/cron/crontabs/* 2> /dev/null |
          awk '/^ *[0-9*]/ {print $1, $2, $3, $4, $5}')"
        if from_boot cron && [ $(longest_wait "${schedules[@]}") -le 60 ]; then
          times -t CRON -g CMD
        fi
      }
      started=$(runs | sort -n | tail -n 4)
      [ -n "$started" ] || fail "No cron job or timer that is set to run every minute has run automatically since the reboot"
      IFS=$'\n' # a file name may have spaces
      defragmented() {
        crictl logs "$(crictl ps -q --name '^etcd$')" 2>&1 | grep 'starting defragment' > /dev/null ||
          fail "etcd has not been defragmented since the reboot"
      }
      has_previous() {
        for other in $(ls -t /opt/backup/*.db | head -n 5); do
          if ! cmp -s $other $1 && etcdutl snapshot status $other > /dev/null; then return; fi
        done
        fail "/opt/backup no longer has the snapshot of the previous run"
      }
      for file in $(ls -t /opt/backup/*.db | head -n 3); do
        saved=$(stat -c %Y $file)
        [ $saved -ge $((now - 75)) ] && [ -n "$(written_by $file)" ] || continue
        for time in $started; do
          if [ $saved -ge $time ] && [ $saved -le $((time + 59)) ] && etcdutl snapshot status $file > /dev/null; then
            defragmented; has_previous $file; exit 0
          fi
        done
      done
      fail "The scheduled job has not saved a snapshot in the last minute"
    hints:
      - Run `reboot`, and wait until the next minute has begun.
      - "`systemctl list-timers` shows when a timer runs next. `OnUnitActiveSec=` counts from a run that has not happened yet."

explain: >
  A schedule is verified only when it has produced a snapshot that you can restore. In production,
  defragment much less often than you back up, because a member serves no requests while it is being defragmented.
