# The job finishes each member before the next, and blocks none while another is unhealthy.
# want healthy, large: exit=0 finished=3 leader-last=1
# want isolated: exit=1 finished=0 leader-last=0
# copy scheduled-backups: cat > /usr/local/bin/etcd-defrag … chmod
fill; strain
ETCDCTL_ENDPOINTS=m1:2379 ./etcd-defrag > log
echo "RESULT exit=$? finished=$(grep -c Finished log) leader-last=$(grep Finished log | tail -n 1 | grep -c 1$L:2379)"
