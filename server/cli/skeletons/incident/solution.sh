for h in {{host}} {{peer}}; do ssh $h systemctl enable --now --no-block etcd; done
