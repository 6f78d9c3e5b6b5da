# members=3 helpers=true
# A short --keepalive-timeout saves a lease on a frozen member, unless --keepalive-time=0 turns the pings off.
export ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379,http://10.0.0.1$G:2379
for i in 1 2 3 4 5 6 7; do
  for every in 0s 2s; do
    id=$(etcdctl lease grant 13 | cut -d' ' -f2)
    etcdctl put $every/$i x --lease=$id >/dev/null
    etcdctl lease keep-alive $id --keepalive-time=$every --keepalive-timeout=1s >/dev/null 2>&1 &
  done
done
held() { [ $(e $G get $1 --prefix --keys-only | grep -c $1) = 7 ] && echo all || echo not-all; }
sleep 1
lab pause m$F
sleep 15
echo "RESULT off=$(held 0s) on=$(held 2s)"
