title: Back up and defragment etcd with CronJobs
summary: Schedule snapshots and defragmentation as Kubernetes CronJobs.
lesson: scheduled-backups
minutes: 20
level: 3
cluster: {topology: kubeadm}

steps:
  - id: saved
    title: Make `etcd-backup` save a new snapshot to `/opt/backup` every minute
    check: |
      cronjob=$(kubectl -n kube-system get cronjob etcd-backup -o json)
      schedule=$(echo "$cronjob" | jq -r .spec.schedule)
      [ $(longest_wait "$schedule") -le 60 ] || fail "The schedule $schedule does not run every minute"
      expect "Suspended" false "$(echo "$cronjob" | jq .spec.suspend)"
      jobs=$(kubectl -n kube-system get jobs -o json |
        jq '[.items[] | select(.metadata.ownerReferences[0].name == "etcd-backup" and .status.completionTime)]')
      runs=$(echo "$jobs" | jq -r --argjson cronjob "$cronjob" '.[] |
        select(.spec.template.spec == $cronjob.spec.jobTemplate.spec.template.spec) |
        "\(.status.startTime | fromdate):\(.status.completionTime | fromdate)"')
      kubectl -n kube-system get jobs -o json | jq -e --argjson cronjob "$cronjob" 'any(.items[];
        .status.completionTime and .spec.template.spec == $cronjob.spec.jobTemplate.spec.template.spec)' ||
        fail "No Job with the current template of etcd-backup has completed$(echo "$cronjob" | jq -r '
          select(.spec.jobTemplate.spec.template.spec.hostNetwork | not) |
          ". Without hostNetwork, 127.0.0.1 is the Pod itself"')"
      IFS=$'\n' # a file name may have spaces
      valid=0 by_job=0
      for file in $(ls -t /opt/backup/*.db 2> /dev/null | head -n 6); do
        etcdutl snapshot status $file > /dev/null 2>&1 || continue
        valid=$((valid + 1)) written=$(stat -c %Y $file)
        for run in $runs; do
          if [ $written -ge ${run%:*} ] && [ $written -le ${run#*:} ]; then by_job=$((by_job + 1)); break; fi
        done
      done
      [ $by_job -gt 0 ] || fail "No completed Job of etcd-backup has written a snapshot to /opt/backup"
      if [ $by_job = 1 ] && [ $(echo "$jobs" | jq length) != 1 ]; then
        [ $(echo $runs | wc -w) != 1 ] || fail "Only one Job has completed since the template of etcd-backup changed"
        fail "The Jobs of etcd-backup do not each write a new snapshot"
      fi
      echo "$cronjob" | jq -e .status.lastScheduleTime || fail "etcd-backup has not run on its schedule yet"
      [ $valid -ge 2 ] || fail "/opt/backup has only one snapshot"
    points: 4
    hints:
      - "The Pod needs a node selector, a toleration, `hostNetwork: true`, and `hostPath` volumes for the certificates and the backups."
      - "Put the Pod's name into a variable with `fieldRef`, and use `$(NAME)` in the file name."

  - id: defragmented
    title: Schedule `etcd-defrag` for Sundays at 03:00, and test it
    until: called("Defragment") > 0
    check: |
      cronjob=$(kubectl -n kube-system get cronjob etcd-defrag -o json)
      runs=$(next_runs "$(echo "$cronjob" | jq -r .spec.schedule)")
      [ "$runs" = "$(next_runs '0 3 * * 0')" ] || fail "The schedule is not Sundays at 03:00"
      expect "Suspended" false "$(echo "$cronjob" | jq .spec.suspend)"
      echo "$cronjob" | jq -e .status.lastSuccessfulTime || fail "No Job of etcd-defrag has completed"
      for job in $(kubectl -n kube-system get jobs -o json | jq -r --argjson cronjob "$cronjob" '.items[] |
        select(.metadata.ownerReferences[0].name == "etcd-defrag" and
          .spec.template.spec == $cronjob.spec.jobTemplate.spec.template.spec) | .metadata.name'); do
        if grep -qs 'Finished defragmenting' /var/log/pods/kube-system_$job-*/*/*.log; then exit 0; fi
      done
      fail "No Job with the current template of etcd-defrag has defragmented etcd from controlplane"
    points: 2
    hints:
      - "`kubectl -n kube-system create job NAME --from cronjob/etcd-defrag` starts a run immediately."
    explain: >
      With several members, check their health first and set `--command-timeout`. Otherwise `defrag --cluster` moves on
      after five seconds, and large members are blocked together.

  - id: restored
    title: Restore a backup to `/var/lib/etcd-test`
    until: >
      (restores > 0 or unmet("no snapshot has been restored")) and
      (m1.data_dir != "/var/lib/etcd-test" or unmet("the running cluster uses /var/lib/etcd-test. Switch it back"))
    check: |
      etcdutl snapshot status /var/lib/etcd-test/member/snap/db || fail "/var/lib/etcd-test has no restored database"
    hints:
      - "`etcdutl snapshot restore FILE --data-dir DIR`"

explain: >
  A completed Job does not prove that a backup exists: files outside a persistent volume are deleted with the Pod. Restore
  a backup regularly, and copy backups off the node.
