# members=3 helpers=true
# The client renews at the first half second after a third of the TTL: every 1.5 seconds for a TTL of 3.
id=$(etcdctl lease grant 3 | cut -d' ' -f2)
export ETCDCTL_ENDPOINTS=http://10.0.0.1$F:2379
echo "RESULT renewals=$(timeout 6.9 etcdctl lease keep-alive $id | grep -c keepalived)"
