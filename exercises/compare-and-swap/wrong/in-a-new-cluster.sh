# stops at: anna
# Does the whole task in a new, empty cluster.
lab kill all
lab wipe all
lab start all
lab until leader
etcdctl put /stock/{{item}} 1
printf 'value("/stock/{{item}}") = "1"\n\nput /stock/{{item}} 0\nput /owner/{{item}} anna\n\nget /owner/{{item}}\n\n' | etcdctl txn
printf 'value("/stock/{{item}}") = "1"\n\nput /stock/{{item}} 0\nput /owner/{{item}} bert\n\nget /owner/{{item}}\n\n' | etcdctl txn
