# Saves too early at first, and defragments each member separately.
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save clean.db
etcdctl compact 3
for i in 3 2 1; do ETCDCTL_ENDPOINTS=10.0.0.1$i:2379 etcdctl defrag; done
ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save clean.db
