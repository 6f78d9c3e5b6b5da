# stops at: volume
sed -i 's#--data-dir /var/lib/etcd#&-restored#' restore.sh
sed -i "s#mv /var/lib/etcd /var/lib/etcd.old#\"sed -i '/path:/s,/var/lib/etcd,\&-restored,' /root/stopped/etcd.yaml\"#" restore.sh
./restore.sh
