# stops at: three
# m4 works through the connections that it dials, but no peer can dial it.
export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key
etcdctl member list -w table
etcdctl member remove $(etcdctl member list | awk -F', ' '$3 == "{{dead}}" {print $1}')
lab wait 1s
etcdctl member add m4 --peer-urls=http://10.0.0.14:2380
PEERS=$(etcdctl member list | awk -F', ' '{print ($3 ? $3 : "m4") "=" $4}' | paste -s -d, -)
lab start m4 --initial-cluster=$PEERS --initial-cluster-state=existing
lab wait 6s
etcdctl endpoint health --cluster
