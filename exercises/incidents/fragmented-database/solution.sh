# The files are close to the quota, but mostly unused.
etcdctl endpoint status -w table
etcdctl alarm list
# Defragment the members, one at a time.
etcdctl defrag --cluster --command-timeout=10m
