# stops at: saved
# A good snapshot is saved and verified, and then one of the member that is behind takes its place.
sleep 3
LEADER=$(lab status | awk '$3 == "leader" {print $1}')
AWAY=$(lab status | awk '$3 ~ /candidate|follower/ && $5 == "-" {print $1}')
export ETCDCTL_ENDPOINTS=http://10.0.0.1${LEADER#m}:2379
etcdctl snapshot save backup.db
etcdutl snapshot status backup.db
ETCDCTL_ENDPOINTS=http://10.0.0.1${AWAY#m}:2379 etcdctl snapshot save backup.db
etcdctl put /backups/revision $(etcdutl snapshot status backup.db | cut -d , -f 2 | tr -d ' ')
