# stops at: data
# lost+found still makes etcdutl refuse, so etcd starts without any data.
sed -i 's#mv /var/lib/etcd #mv /var/lib/etcd/member #' restore.sh
timeout 40 ./restore.sh
