# stops at: rebooted
systemctl disable --now etcd-backup.timer
for file in /opt/backup/*.db; do [ /root/incident.txt -nt $file ] && chosen=$file; done
mv /etc/kubernetes/manifests/*.yaml /tmp/; sleep 8
mv /var/lib/etcd /var/lib/etcd.old
etcdutl snapshot restore $chosen --data-dir /var/lib/etcd --bump-revision 1000000 --mark-compacted
mv /tmp/*.yaml /etc/kubernetes/manifests/; sleep 10
systemctl start etcd-backup
reboot
sleep 15
systemctl start etcd-backup.timer
