# stops at: backup
# Stops a healthy member before the snapshot, then saves it and starts everything.
DOWN=$(lab status | awk '$2 == "down" {print $1}')
LEADER=$(lab status | awk '$3 == "leader" {print $1}')
FOLLOWER=$(lab status | awk '$3 == "follower" {print $1}')
export ETCDCTL_ENDPOINTS=http://10.0.0.1${LEADER#m}:2379
etcdctl put /incident $DOWN
lab stop $FOLLOWER
etcdctl snapshot save before.db
lab start all
lab wait 8s
