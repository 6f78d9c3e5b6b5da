# A drop-in of multi-user.target wants etcd.
ssh {{machine}} 'mkdir -p /etc/systemd/system/multi-user.target.d; printf "[Unit]\nWants=etcd.service\n" > /etc/systemd/system/multi-user.target.d/etcd.conf; systemctl daemon-reload; systemctl start etcd'
sleep 8
ssh {{machine}} systemctl reboot
sleep 30
ssh {{machine}} 'systemctl is-active etcd; echo "# started by multi-user.target.d/etcd.conf" >> /etc/etcd/etcd.env'
