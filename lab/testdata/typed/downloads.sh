# flags="--topology bare"
# The mirror, and the other tools that installation guides use to get etcd.
url=https://github.com/etcd-io/etcd/releases/download/v3.6.6/etcd-v3.6.6-linux-amd64.tar.gz
curl -s $url | tar xz
# want: not in gzip format
curl -fsSL ${url/amd64/arm64}
# want: mirror has v3.6.6/etcd-v3.6.6-linux-amd64.tar.gz
# want: returned error: 404
wget -qO- $url | tar xz --strip-components=1; ./etcd --version
# want: ^etcd Version: 3\.6\.6$
curl -s https://api.github.com/repos/etcd-io/etcd/releases/latest | grep browser_download_url | cut -d '"' -f 4 | wget -qi -; ls *.gz
# want: ^etcd-v3\.7\.\d+-linux-amd64.tar.gz$
wget -q https://dl.k8s.io/release/v1.20.0/bin/linux/amd64/kubectl
# want: does not simulate Kubernetes v1.20.0; use v1.35
apt-get install -y etcd-client
# want: etcd 3.4, which the lab does not simulate
dig +short server-2
# want: ^10\.0\.0\.12$

./etcd 2> /dev/null &
apt-get install -y docker.io; sleep 3
docker run --rm registry.k8s.io/etcd:3.6.6-0 etcdctl get a
# want: 127.0.0.1:2379: connect: connection refused
docker run --rm -it --net host -v /srv/backup:/out registry.k8s.io/etcd:3.6.6-0 etcdctl snapshot save /out/a.db
ls /srv/backup
# want: ^a\.db$
kill %1; wait
