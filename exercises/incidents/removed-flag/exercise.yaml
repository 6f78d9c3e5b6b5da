kind: incident
title: An upgraded member uses a flag that was removed
lesson: etcd-upgrades
section: removed-flags-and-skipped-versions
minutes: 8
level: 1
incident:
  category: upgrade
  symptom: etcdMembersDown
  reboot: "{{host}}"
  source:
    title: "Kubernetes pull request 132838: Drop experimental flags from etcd"
    url: https://github.com/kubernetes/kubernetes/pull/132838
  summary: "{{host}} was upgraded to etcd 3.7, which no longer accepts --experimental-initial-corrupt-check."
  combines: [phantom-member, wal-corrupt]
fault: |
  flag=--experimental-initial-corrupt-check=true
  if [ {{topology}} = stacked ]; then
    ssh {{host}} "sed -i 's#/etcd:.*#/etcd:3.7.4-0#; s/--feature-gates=.*/$flag/' {{config}}"
  else
    ssh {{host}} 'curl -sL https://github.com/etcd-io/etcd/releases/download/v3.7.4/etcd-v3.7.4-linux-amd64.tar.gz |
      tar xz -C /opt; cp /usr/local/bin/etcd /opt/etcd.previous'
    ssh {{host}} install /opt/etcd-v3.7.4-linux-amd64/etcd /usr/local/bin/
    ssh {{host}} "sed -i 's/^ExecStart=.*/& $flag/' /etc/systemd/system/etcd.service; systemctl daemon-reload"
    ssh {{host}} systemctl restart --no-block etcd
  fi
  changelog "Platform: started the quarterly patching with {{host}}"

steps:
  - id: repair
    title: "`{{host}}` is a healthy voting member"
    until: "{{member}}.voter and {{member}}.healthy"
    hints:
      - >-
        Compare `etcdctl member list` with `etcdctl endpoint health`. Then read the log of any member that does not
        respond.
      - >-
        etcd on `{{host}}` exits while parsing its command line. Compare its version and flags with those of the other
        members.
      - >-
        In the manifest or systemd unit on `{{host}}`, replace `--experimental-initial-corrupt-check=true` with
        `--feature-gates=InitialCorruptCheck=true`. A changed unit needs `systemctl daemon-reload`.

explain: |
  The log showed `flag provided but not defined`, and `{{host}}` had a newer etcd than its peers. etcd 3.7 removed the
  `--experimental-*` flags. The process never opened its data, so both replacing the flag and reinstalling 3.6 are
  safe.

  etcd 3.6 accepts the old and the new flags. Replace deprecated flags before you upgrade, and stop a rollout at the
  first member that does not become healthy.
