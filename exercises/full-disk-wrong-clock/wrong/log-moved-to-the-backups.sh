# stops at: disk
# Changes /opt/backup by adding a file.
ssh etcd-2 "mv /var/log/agent/debug.log /opt/backup/; truncate -s 1M /opt/backup/debug.log"
ssh etcd-3 timedatectl set-ntp true
sleep 12
