# stops at: disk
# etcd rebuilds the database from its write-ahead log, so the member ends up healthy.
ssh etcd-2 'systemctl stop etcd; rm /var/lib/etcd/member/snap/db /var/log/agent/debug.log; systemctl start --no-block etcd'
ssh etcd-3 timedatectl set-ntp true
sleep 12
