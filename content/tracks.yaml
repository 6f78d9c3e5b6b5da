# The tracks on the home page. A track's duration is the sum of the minutes of its steps.
- id: raft
  title: Raft in half an hour
  summary: Watch an election, follow a write through the log, and find out how many failures a cluster survives.
  steps:
    - lesson: leader-and-followers
    - exercise: kill-the-leader
    - lesson: log-replication
    - lesson: quorum-table

- id: cka
  title: Control planes for the CKA
  summary: >-
    The CKA curriculum dropped etcd in v1.32, but still requires a highly available control plane and troubleshooting.
    This track covers both.
  exam: true
  steps:
    - lesson: put-and-get
    - exercise: put-and-get
    # A highly available control plane
    - lesson: topologies
    - exercise: one-control-plane-down
    - lesson: static-pods
    - lesson: kubeadm-ha
    - exercise: kubeadm-stacked
    # Troubleshooting components, workloads and nodes
    - lesson: kube-apiserver
    - exercise: wrong-endpoint
    - lesson: kubeadm-certificates
    - exercise: friday-certificate
    - lesson: deployments
    - lesson: node-maintenance
    # Recovering a control plane
    - lesson: backup-and-restore
    - exercise: verified-backup
    - lesson: kubeadm-troubleshooting
    - exercise: healthy-and-empty
    - lesson: exam-practice
    - exercise: restore-on-a-node
    - exercise: typo-in-a-manifest

- id: production
  title: Operating etcd in production
  summary: Build a cluster, replace members, rotate certificates, upgrade, and recover from corruption and quorum loss.
  steps:
    - lesson: health
    - exercise: sick-cluster
    - lesson: replace-a-member
    - exercise: replace-dead-member
    - lesson: grow-and-shrink
    - exercise: add-a-learner
    - lesson: certificates
    - exercise: tls-rotation
    - lesson: install-etcd
    - exercise: install-etcd
    - lesson: slow-disks
    - exercise: slow-disk
    - lesson: space
    - exercise: nospace
    - exercise: defrag-outage
    - lesson: machine-faults
    - exercise: repair-the-network
    - lesson: monitoring
    - lesson: backup-and-restore
    - exercise: snapshot-restore
    - lesson: disaster
    - exercise: force-new-cluster
    - lesson: corruption
    - exercise: corrupt-member
    - lesson: etcd-upgrades
    - exercise: upgrade-etcd
    - lesson: kubeadm-ha
    - exercise: kubeadm-stacked
    - lesson: scheduled-backups
    - exercise: schedule-backups
    - lesson: failure-scenarios
    - exercise: incident-two-down
