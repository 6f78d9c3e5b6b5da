# A trial restore verifies the file.
lab heal
lab wait 8s
ETCDCTL_ENDPOINTS=http://10.0.0.13:2379 etcdctl snapshot save backup.db
etcdutl snapshot restore backup.db --data-dir trial
etcdctl put /backups/revision $(etcdctl get / -w json | jq .header.revision)
