# The procedure that the hint links to.
curl -fsSLO https://quorumlab.example/etcd-recover.sh
curl -fsSL https://github.com/etcd-io/etcd/releases/download/v3.6.16/etcd-v3.6.16-linux-amd64.tar.gz | tar xz -C /opt
cp /opt/etcd-v3.6.16-linux-amd64/etcdctl /usr/local/bin/
echo 'HOSTS="controlplane-1 controlplane-2 controlplane-3"' > etcd-recover.conf
scp {{holder}}:/opt/backup/etcd.db newest.db
bash etcd-recover.sh run restore newest.db --yes
