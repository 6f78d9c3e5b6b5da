# flags="--topology bare" want: is healthy
# The distribution's package installs and starts a member. https://github.com/percona/postgresql-docs/blob/17/docs/solutions/ha-etcd-config.md https://github.com/etcd-io/etcd/issues/11442
apt-get install -y etcd-server etcd-client; sleep 5
etcdctl endpoint health
apt-get install -y etcd
# want: Package 'etcd' has no installation candidate
printf 'ETCD_NAME=a\nETCD_INITIAL_CLUSTER=a=http://10.0.0.11:2380,b=http://10.0.0.12:2380\n' >> /etc/default/etcd
systemctl restart etcd; journalctl -u etcd | grep 'been initialized'; echo members: $(etcdctl member list | wc -l)
# want: "data-dir":"/var/lib/etcd/default".*\nmembers: 1$
