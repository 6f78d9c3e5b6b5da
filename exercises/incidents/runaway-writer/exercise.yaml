kind: incident
title: A client keeps creating keys and fills the database
lesson: space
section: finding-what-fills-the-database
minutes: 12
level: 2
incident:
  category: quota
  symptom: etcdDatabaseQuotaLowSpace
  reboot: controlplane-2
  source:
    title: "Retina: etcd database space exceeded due to many old objects"
    url: https://github.com/microsoft/retina/issues/1132
  summary: >-
    An inventory agent on controlplane-2 kept writing large reports to etcd and never deleted them.

start: |
  set_quota 4194304 {{hosts}}
  changelog "Capacity review: the etcd quota of 4 MiB is enough for this small cluster"
fault: |
  changelog "Platform: started a trial of an inventory agent; its reports are disposable"
  now=$(date +%s)
  for age in $(seq 60); do
    head -c 70000 /dev/zero | etcdctl put /inventory/controlplane-2/reports/$((now - 5 * age)) || break
  done
  ssh controlplane-2 'mkdir -p /var/lib/inventory; head -c 70000 /dev/zero > /var/lib/inventory/report'
  install_service controlplane-2 inventory-agent "Inventory agent (trial)" <<'END'
  cd /etc/kubernetes/pki
  export ETCDCTL_ENDPOINTS={{endpoints}}
  export ETCDCTL_CACERT=etcd/ca.crt ETCDCTL_CERT=apiserver-etcd-client.crt ETCDCTL_KEY=apiserver-etcd-client.key
  while sleep 5; do
    etcdctl put /inventory/$(hostname)/reports/$(date +%s) < /var/lib/inventory/report
  done
  END

steps:
  - id: repair
    title: The writer is stopped, and every database is well below its quota
    check: |
      full=$(etcdctl endpoint status --cluster -w json |
        jq '[.[].Status | select(.dbSizeQuota > 0 and .dbSize > 0.8 * .dbSizeQuota)] | length')
      expect "Members that use more than 80% of their quota" 0 "$full"
      # The agent names each report after the time, and writes one every five seconds.
      latest=$(etcdctl get /inventory/controlplane-2/reports/ --prefix --keys-only | grep . | tail -n 1)
      [ -z "$latest" ] || [ $(($(ssh controlplane-2 date +%s) - ${latest##*/})) -gt 6 ] ||
        fail "The inventory agent is still writing"
    hints:
      - >-
        Run `etcdctl endpoint status -w table`, and compare `DB SIZE`, `IN USE` and `QUOTA` for each member. Check
        `etcdctl alarm list` too.
      - >-
        The space is in use. Count the keys with `etcdctl get / --prefix --keys-only | grep . | cut -d/ -f1-4 | sort |
        uniq -c | sort -n`, and find out what creates them.
      - >-
        Run `systemctl disable --now inventory-agent` on `controlplane-2`, and delete the keys under `/inventory/`. Then
        follow [Defragment and clear a quota](/reference/defragment/).

explain: >
  `IN USE` was almost as large as `DB SIZE`, so defragmentation alone could not help. Counting keys by prefix (on a large database, with
  `--count-only`) led to the reports, and their names led to the machine that created them. Stop the writer first, or the database fills
  again, even with a higher quota. Then delete, compact, defragment and disarm. Do not share the API server's etcd cluster or credentials
  with other applications. The etcd quota here is scaled down from the default of 2 GiB.
