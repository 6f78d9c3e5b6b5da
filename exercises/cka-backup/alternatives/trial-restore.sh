# Uses a relative path, and verifies with a trial restore.
mkdir -p {{dir}}; cd {{dir}}
etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key snapshot save {{file}}
sleep 30
etcdutl snapshot restore {{file}} --data-dir /tmp/trial
