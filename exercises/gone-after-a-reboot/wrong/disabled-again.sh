# stops at: again
# Undoes the repair after the reboot.
ssh {{machine}} systemctl status etcd
ssh {{machine}} systemctl enable --now etcd
sleep 3
ssh {{machine}} reboot
sleep 25
ssh {{machine}} systemctl is-active etcd
ssh {{machine}} systemctl disable etcd
