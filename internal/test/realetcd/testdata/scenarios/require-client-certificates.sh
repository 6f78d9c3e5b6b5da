# members=3 tls=true
# Members start to require client certificates, one at a time. A writer that has one pauses for less than three seconds
# and loses nothing. A client without one works until the last member restarts. A plain HTTP listener never asks for one.
export ETCDCTL_CACERT=certs/ca.crt
trusted() { ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key etcdctl "$@"; }
try() { "$@" --command-timeout=2s put probe x > /dev/null 2>&1 && echo ok || echo refused; }
at() { ETCDCTL_ENDPOINTS=$1 try etcdctl; }
settle() { for i in $(seq 10); do trusted endpoint health && break; sleep 1; done; }
restart() { lab stop $1; lab start "$@"; settle; }
ms() { echo $(($(date +%s%N) / 1000000)); }
write() {
  local n=0 last=$(ms) now
  while [ ! -f finished ]; do
    n=$((n + 1))
    if trusted --command-timeout=1s put w/$n x; then
      now=$(ms); echo "w/$n $((now - last))" >> acknowledged; last=$now
    fi
    sleep 0.2
  done
}
lab kill all; lab start all --trusted-ca-file= --client-cert-auth=false; settle
echo "RESULT open=$(at https://10.0.0.11:2379)"
write > /dev/null 2>&1 &
restart m1 --trusted-ca-file=certs/ca.crt --client-cert-auth=true
echo "RESULT first=$(at https://10.0.0.11:2379) logged=$(lab logs m1 -n 200 | grep -c -m 1 'rejected connection')"
restart m2 --trusted-ca-file=certs/ca.crt
echo "RESULT caOnly=$(at https://10.0.0.12:2379) failover=$(try etcdctl)"
restart m3 --trusted-ca-file=certs/ca.crt --client-cert-auth=true
echo "RESULT last=$(try etcdctl)"
echo "RESULT otherCA=$(ETCDCTL_CERT=certs/client-other-ca.crt ETCDCTL_KEY=certs/client-other-ca.key try etcdctl)"
touch finished; wait
trusted get w/ --prefix --keys-only | grep . > stored
echo "RESULT lost=$(cut -d' ' -f1 acknowledged | grep -c -v -x -F -f stored) longPauses=$(awk '$2 >= 3000' acknowledged | wc -l)"
echo "RESULT wrote=$([ $(wc -l < acknowledged) -gt 20 ] && echo yes)"
lab stop m3; lab start m3 --listen-client-urls=https://127.0.0.1:2379,http://10.0.0.13:2379; sleep 4
echo "RESULT plain=$(unset ETCDCTL_CACERT; at http://10.0.0.13:2379)"
