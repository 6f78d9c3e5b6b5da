# stops at: again
# The reboot came before the fix, so it proves nothing.
ssh {{machine}} reboot
sleep 30
ssh {{machine}} systemctl enable --now etcd
