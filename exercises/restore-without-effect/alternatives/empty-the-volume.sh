# The pattern also moves lost+found, so the volume is empty.
sed -i "s#mv /var/lib/etcd /var/lib/etcd.old#'mkdir /root/etcd.old; mv /var/lib/etcd/* /root/etcd.old/'#" restore.sh
./restore.sh
