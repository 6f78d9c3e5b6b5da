# stops at: outage
sh defrag-all.sh
etcdctl get config
