# stops at: again
# Never enables the unit.
ssh {{machine}} systemctl start etcd
sleep 10
ssh {{machine}} reboot
sleep 45
ssh {{machine}} systemctl start etcd
