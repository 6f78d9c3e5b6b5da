# stops at: disk
# An empty file of the same size is no backup.
ssh etcd-2 rm /opt/backup/archive.tar
ssh etcd-2 'rm /var/log/agent/debug.log; fallocate -l 3G /opt/backup/archive.tar'
ssh etcd-3 timedatectl set-ntp true
sleep 15
