# Moves the new pair into place, so the source files are gone.
mkdir old; cp certs/server-tonight.* old/
mv certs/server.key certs/server-tonight.key; mv certs/server.crt certs/server-tonight.crt
sleep 130
etcdctl --cacert certs/ca.crt --cert certs/client.crt --key certs/client.key endpoint status
