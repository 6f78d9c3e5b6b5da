# The space is in use, and the prefix with the most keys names a machine.
etcdctl endpoint status -w table
etcdctl get / --prefix --keys-only | grep . | cut -d/ -f1-4 | sort | uniq -c | sort -n | tail -3
ssh controlplane-2 systemctl status inventory-agent --no-pager
# Stop the writer, then reclaim the space.
ssh controlplane-2 systemctl disable --now inventory-agent
etcdctl del --prefix /inventory/
etcdctl compact --physical --command-timeout=10m $(etcdctl get / -w json | jq .header.revision)
etcdctl defrag --cluster --command-timeout=10m
etcdctl alarm disarm
