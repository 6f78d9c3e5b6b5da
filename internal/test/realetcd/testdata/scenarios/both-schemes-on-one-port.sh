# members=1 tls=true
# An address that is listed with both schemes accepts both, in either order. Plain text needs no certificate.
try() { "$@" --command-timeout=2s put probe x > /dev/null 2>&1 && echo ok || echo refused; }
plain() { (unset ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY; ETCDCTL_ENDPOINTS=http://10.0.0.11:2379 etcdctl "$@"); }
secure() { ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key etcdctl "$@"; }
listen() { lab stop m1; lab start m1 --listen-client-urls=$1://10.0.0.11:2379,$2://10.0.0.11:2379; sleep 3; }
echo "RESULT before=$(try plain),$(try secure)"
listen http https
echo "RESULT plainFirst=$(try plain),$(try secure)"
listen https http
echo "RESULT plainLast=$(try plain),$(try secure)"
