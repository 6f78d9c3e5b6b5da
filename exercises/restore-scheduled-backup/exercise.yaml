title: Restore the right scheduled backup
summary: Choose the right one of several backups, and bring back two deleted ConfigMaps.
lesson: scheduled-backups
minutes: 10
level: 3
cluster: {topology: kubeadm}
start: |
  cat > /usr/local/bin/etcd-backup <<'END'
  #!/bin/sh -e
  pki=/etc/kubernetes/pki/etcd
  export ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/healthcheck-client.crt ETCDCTL_KEY=$pki/healthcheck-client.key
  etcdctl snapshot save /opt/backup/etcd-$(date +%F-%H%M%S).db
  END
  chmod +x /usr/local/bin/etcd-backup
  printf '[Service]\nType=oneshot\nExecStart=/usr/local/bin/etcd-backup\n' > /etc/systemd/system/etcd-backup.service
  printf '[Timer]\nOnCalendar=hourly\nAccuracySec=1s\n[Install]\nWantedBy=timers.target\n' > /etc/systemd/system/etcd-backup.timer
  systemctl enable --now etcd-backup.timer
  systemctl start etcd-backup; sleep 2
  kubectl -n billing create configmap tax --from-literal vat=21
fault: |
  systemctl start etcd-backup; sleep 2
  kubectl -n billing delete configmap rates tax
  echo "$(date '+%F %T') deleted the ConfigMaps billing/rates and billing/tax" > /root/incident.txt
  sleep 2; systemctl start etcd-backup

steps:
  - id: restored
    title: Bring back the ConfigMaps `rates` and `tax`
    check: |
      kubectl -n billing get configmap rates tax
      for name in rates tax; do
        created=$(kubectl -n billing get configmap $name -o json | jq '.metadata.creationTimestamp | fromdate')
        [ $created -le $(stat -c %Y /root/incident.txt 2> /dev/null || echo $created) ] ||
          fail "billing/$name was re-created instead of restored"
      done
    points: 2
    hints:
      - "`systemctl cat etcd-backup` helps you find the snapshots. Compare their times with `/root/incident.txt`."
      - Follow [Restore one member](/reference/restore-one-member/) with that snapshot.

  - id: protected
    title: Get a new backup of the restored cluster
    until: >
      restored(m1) and (any([s.at > restored(m1).at for s in snapshots]) or
      unmet("there is no uncompressed snapshot from after the restore"))
    hints:
      - "`systemctl start etcd-backup.service` runs the job without waiting for the timer."

  - id: rebooted
    title: Show that the restored cluster and the timer start automatically after a reboot
    reboot: controlplane
    until: machine("controlplane").boots > 0 and process("controlplane", "etcd").at_boot and api
    check: |
      expect etcd-backup.timer active "$(systemctl is-active etcd-backup.timer)"
      first() { journalctl -q -b -o json "$@" | jq -r '.__REALTIME_TIMESTAMP[:-6]' | head -n 1; }
      [ "$(first -u etcd-backup.timer)" = "$(first -g '^Linux version')" ] ||
        fail "etcd-backup.timer does not start at boot"
      kubectl -n billing get configmap rates tax
    hints:
      - Run `reboot`, and wait about 20 seconds.

explain: >
  A schedule keeps running after an accident, so the latest snapshot can already contain the damage. Keep several
  snapshots, and restore the last one from before the accident.
