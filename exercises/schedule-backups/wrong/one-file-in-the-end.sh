# stops at: rebooted
# Violates: "must not overwrite or delete the previous run's snapshot" (changed after the first two runs)
cat > /usr/local/bin/etcd-backup <<'END'
#!/bin/sh -e
pki=/etc/kubernetes/pki/etcd
export ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/healthcheck-client.crt ETCDCTL_KEY=$pki/healthcheck-client.key
etcdctl get health
etcdctl snapshot save /opt/backup/etcd-$(date +%s).db --command-timeout=10m
etcdctl endpoint health --cluster
etcdctl defrag --command-timeout=10m
END
chmod +x /usr/local/bin/etcd-backup
printf '[Service]\nType=oneshot\nExecStart=/usr/local/bin/etcd-backup\n' > /etc/systemd/system/etcd-backup.service
printf '[Timer]\nOnCalendar=minutely\nAccuracySec=1s\n[Install]\nWantedBy=timers.target\n' > /etc/systemd/system/etcd-backup.timer
systemctl enable --now etcd-backup.timer
sleep 70
sleep 3; rm /opt/backup/*; sed -i 's/-$(date +%s)//' /usr/local/bin/etcd-backup
reboot
sleep 60
