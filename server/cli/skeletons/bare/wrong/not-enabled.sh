# stops at: synchronized
ssh server-2 systemctl start systemd-timesyncd
