# stops at: named
export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key
cp certs/server.* certs/peer.* {{pki}}/
sleep 60
etcdctl endpoint health
if [ {{which}} = server ]; then etcdctl put /answers/expired Peer.crt; else etcdctl put /answers/expired Server.crt; fi
sleep 5
etcdctl put /answers/expired {{which}}
