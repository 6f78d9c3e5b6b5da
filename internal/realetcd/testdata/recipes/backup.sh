# A member saves current data, or fails and leaves no file.
# want healthy, large: m3=ok files=1 m1=ok behind=0
# want isolated: m3=failed files=0 m1=ok behind=0
# copy scheduled-backups: cat > /usr/local/bin/etcd-backup … chmod
mkdir -p /opt/backup
fill; strain
rev=$(e 1 put k new -w json | jq .header.revision)
echo "RESULT m3=$(ETCDCTL_ENDPOINTS=m3:2379 status ./etcd-backup) files=$(ls /opt/backup | wc -l)"
rm -f /opt/backup/*
echo "RESULT m1=$(ETCDCTL_ENDPOINTS=m1:2379 status ./etcd-backup)"
echo "RESULT behind=$((rev - $(etcdutl snapshot status /opt/backup/*.db -w json | jq .revision)))"
