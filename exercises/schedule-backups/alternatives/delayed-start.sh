# The service waits before it saves, so that etcd is up after a boot.
mkdir -p /opt/backup
cat > /usr/local/bin/backup.sh <<'END'
#!/bin/bash
set -e
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
etcdctl snapshot save /opt/backup/snap-$(date +%Y%m%dT%H%M%S).db
etcdctl defrag
END
chmod +x /usr/local/bin/backup.sh
printf '[Service]\nType=oneshot\nExecStartPre=/bin/sleep 15\nExecStart=/usr/local/bin/backup.sh\n' > /etc/systemd/system/backup.service
printf '[Timer]\nOnCalendar=*:*:00\nAccuracySec=1s\n[Install]\nWantedBy=timers.target\n' > /etc/systemd/system/backup.timer
systemctl daemon-reload; systemctl enable --now backup.timer
sleep 90
reboot
sleep 80
