# stops at: leader-down
# Does the whole task in a new, empty cluster. The default rules do not object, because `name` may be deleted.
lab kill all
lab wipe all
lab start all
lab until leader
lab kill leader
lab until leader
etcdctl put name Jane
