# stops at: running
ssh {{machine}} systemctl start etcd
sleep 3
ssh {{machine}} reboot
sleep 30
