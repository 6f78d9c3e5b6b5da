# stops at: all-three
cp certs/server.crt certs/server-tonight.crt
cp certs/server.key certs/server-tonight.key
etcdctl --cacert=certs/ca.crt --cert=certs/client.crt --key=certs/client.key endpoint status
sleep 150
