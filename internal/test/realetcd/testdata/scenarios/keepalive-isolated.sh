# members=3 helpers=true
# A keep-alive requires a leader, so it moves away from a member that is cut off from its peers.
export ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379,http://10.0.0.1$G:2379
for i in 1 2 3 4 5 6; do
  id=$(etcdctl lease grant 9 | cut -d' ' -f2)
  etcdctl put held/$i x --lease=$id >/dev/null
  etcdctl lease keep-alive $id >/dev/null 2>&1 &
done
sleep 1
lab partition m$F m$L,m$G
sleep 11
echo "RESULT held=$(e $G get held/ --prefix --keys-only | grep -c held)"
