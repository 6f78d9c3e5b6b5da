# stops at: recorded
# A removed member exits, so this stops it.
export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key
mkdir -p {{dir}}
ETCDCTL_ENDPOINTS=https://10.0.0.11:2379 etcdctl snapshot save {{dir}}/{{file}}
etcdutl snapshot status {{dir}}/{{file}} -w table
etcdctl put {{key}} $(etcdutl snapshot status {{dir}}/{{file}} -w json | grep -o '"revision":[0-9]*' | cut -d : -f 2)
etcdctl member remove $(etcdctl member list | grep ", $(lab status | awk '$3 == "follower" {print $1}' | tail -n 1)," | cut -d, -f1)
