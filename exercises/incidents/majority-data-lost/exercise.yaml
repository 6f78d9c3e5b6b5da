kind: incident
title: Two members have lost their data directories
lesson: disaster
section: force-a-new-cluster
minutes: 20
level: 2
incident:
  category: restore
  symptom: etcdInsufficientMembers
  reboot: "{{hosts}}"
  source:
    title: "etcd: Runtime reconfiguration, restart cluster from majority failure"
    url: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#restart-cluster-from-majority-failure
  summary: A storage failure erased the data of {{host}} and {{peer}}, so the cluster lost its quorum permanently.
may_lose: true # the surviving member may not have received the last write
fault: |
  erase() {
    ssh $1 '{{stop}}; rm -rf /var/lib/etcd/member'
    # An outdated initial cluster keeps the empty member from rejoining under its old ID.
    cluster={{third}}=https://{{third_ip}}:2380,$1=https://$2:2380
    if [ {{topology}} = stacked ]; then
      ssh $1 "sed -i -e /--initial-cluster-state/d \
        -e '/--initial-cluster=/s#=.*#=$cluster\n    - --initial-cluster-state=existing#' /root/etcd.yaml"
    else
      ssh $1 "sed -i '/^ETCD_INITIAL_CLUSTER=/s#=.*#=$cluster#; s/STATE=new/STATE=existing/' {{config}}"
    fi
    ssh $1 '{{start}}'
  }
  erase {{host}} {{ip}}
  erase {{peer}} {{peer_ip}}
  changelog "Data center: replaced a failed array controller"

steps:
  - id: repair
    title: All three members are healthy and safe to restart
    until: all([m.voter and m.healthy for m in [m1, m2, m3]])
    hints:
      - Find out which members are running. Read why the others exited before you change any data.
      - >-
        Only `{{third}}` still has data, and that data is newer than the backup. Membership changes cannot commit
        without a quorum.
      - >-
        Build a new cluster from the data on `{{third}}`, as in
        [Recover without a quorum](/reference/recover-without-quorum/).

explain: |
  Two of the three data directories were empty, so those members tried to join as if they were new. Without a quorum,
  they could not be removed and added again. The surviving member had the writes made since the backup, which made it
  the better source for recovery.

  etcd's documentation prefers a restore, here from a snapshot of the survivor, with a new token and a revision bump.
  Use `--force-new-cluster` only after the other members have stopped, and remove it afterward: it discards the member
  list at every start. Keep members on independent storage, and keep backups for the case where none survives.
