# stops at: back
# The running process keeps its open files.
ssh {{machine}} journalctl -u etcd -n 5 -o cat
ssh {{machine}} ls -ld /var/lib/etcd
ssh {{machine}} chown -R etcd:etcd /var/lib/etcd
ssh {{machine}} systemctl restart etcd
sleep 2; ssh {{machine}} chown -R root:root /var/lib/etcd
