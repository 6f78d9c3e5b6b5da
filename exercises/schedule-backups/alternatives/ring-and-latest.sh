# Cycles through five names with spaces, and keeps a copy of the latest snapshot.
cat > /usr/local/bin/etcd-backup <<'END'
#!/bin/sh -e
pki=/etc/kubernetes/pki/etcd
export ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/healthcheck-client.crt ETCDCTL_KEY=$pki/healthcheck-client.key
etcdctl get health
file="/opt/backup/etcd $(($(date +%s) / 60 % 5)).db"
etcdctl snapshot save "$file"
cp "$file" /opt/backup/latest.db
etcdctl endpoint health --cluster
etcdctl defrag --command-timeout=10m
END
chmod +x /usr/local/bin/etcd-backup
printf '[Service]\nType=oneshot\nExecStart=/usr/local/bin/etcd-backup\n' > /etc/systemd/system/etcd-backup.service
printf '[Timer]\nOnCalendar=minutely\nAccuracySec=1s\n[Install]\nWantedBy=timers.target\n' > /etc/systemd/system/etcd-backup.timer
systemctl enable --now etcd-backup.timer
sleep 70
sleep 3
reboot
sleep 60
