# stops at: data
sed -i "s#mv /var/lib/etcd /var/lib/etcd.old#'mkdir /root/etcd.old; mv /var/lib/etcd/* /root/etcd.old/'#" restore.sh
sed -i 's/in 1 2 3/in 1 2/' restore.sh
timeout 40 ./restore.sh
