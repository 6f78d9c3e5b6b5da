# stops at: written
# Gets rid of `temporary` by wiping every disk.
lab kill all
lab wipe all
lab start all
lab until leader
etcdctl put city {{city}}
etcdctl get city
etcdctl put city {{capital}}
