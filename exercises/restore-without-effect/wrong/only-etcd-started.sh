# stops at: api
sed -i "s#mv /var/lib/etcd /var/lib/etcd.old#'mkdir /root/etcd.old; mv /var/lib/etcd/* /root/etcd.old/'#" restore.sh
sed -i 's#stopped/\*.yaml#stopped/etcd.yaml#' restore.sh
./restore.sh
