# stops at: undisturbed
# Replaces the files, which is enough, and restarts a member before the final check.
export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key
etcdctl get /pulse
cp certs/server.crt certs/server-expired.crt
cp certs/server.key certs/server-expired.key
lab wait 12s; lab stop m3; lab start m3
etcdctl get /pulse
