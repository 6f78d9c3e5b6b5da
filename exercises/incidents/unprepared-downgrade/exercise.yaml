kind: incident
title: Members were downgraded below the cluster version
lesson: etcd-upgrades
section: downgrade
minutes: 10
level: 2
incident:
  category: upgrade
  symptom: etcdInsufficientMembers
  reboot: ["{{host}}", "{{peer}}"]
  source:
    title: "Kubernetes issue 54027: etcd error in cluster downgrade"
    url: https://github.com/kubernetes/kubernetes/issues/54027
  summary: etcd 3.5 was installed on {{host}} and {{peer}} while the cluster version was 3.6.
fault: |
  for node in {{host}} {{peer}}; do
    if [ {{topology}} = stacked ]; then
      ssh $node "sed -i -e 's#/etcd:.*#/etcd:3.5.36-0#; s/--watch-progress/--experimental-watch-progress/' \
        -e 's/--feature-gates=InitialCorruptCheck/--experimental-initial-corrupt-check/' {{config}}"
    else
      ssh $node 'curl -sL https://github.com/etcd-io/etcd/releases/download/v3.5.36/etcd-v3.5.36-linux-amd64.tar.gz |
        tar xz -C /opt; cp /usr/local/bin/etcd /opt/etcd.previous'
      ssh $node install /opt/etcd-v3.5.36-linux-amd64/etcd /usr/local/bin/
      ssh $node systemctl restart --no-block etcd
    fi
  done
  changelog "Platform: reverted the infrastructure repository to the last quarterly tag and applied it"

steps:
  - id: repair
    title: All three members are healthy
    until: all([m.voter and m.healthy for m in [m1, m2, m3]])
    hints:
      - Find out which members are running. Read why the others exited before you change any data.
      - "Compare the etcd version on each machine: the image tag in the manifest, or `etcd --version`."
      - >-
        Run etcd 3.6 on `{{host}}` and `{{peer}}` again. Use the image tag from `{{third}}`, or copy its
        `/usr/local/bin/etcd`. Keep the data directories. After a long outage, the API servers may be in restart
        back-off: wait up to five minutes, or move their manifests away for a few seconds.

explain: |
  Both members accepted their flags, read the cluster version from their data, and exited because they were older than
  that version. The data was unchanged, so reinstalling 3.6 restored the quorum without losing writes.

  To downgrade, run `etcdctl downgrade validate` and `etcdctl downgrade enable` on a healthy cluster. Wait for the
  storage version of every member to change, then replace one binary at a time.
