# The tracks on the home page. A track's duration is the sum of the minutes of its steps.
- id: raft
  title: Raft in half an hour
  summary: Follow a write, watch an election, and find out how many failures a cluster survives.
  intro: true
  steps:
    - lesson: leader-and-followers
    - exercise: kill-the-leader
    - lesson: quorum-table

- id: consensus
  title: Consensus in depth
  summary: Cause elections and partitions, and learn why Raft loses no acknowledged write.
  steps:
    - lesson: put-and-get
    - lesson: single-point-of-failure
    - lesson: leader-and-followers
    - lesson: ask-any-member
    # Elections, logs and reads
    - lesson: elections
    - exercise: pre-vote
    - lesson: log-replication
    - lesson: consistency
    - exercise: stale-read
    # Majorities and safety
    - lesson: quorum-table
    - lesson: two-members
    - lesson: quorum-and-partitions
    - exercise: split-six
    - lesson: odd-and-even
    - lesson: no-split-brain
    - exercise: unknown-write
    - lesson: raft-safety
    # Clients
    - lesson: transactions
    - exercise: compare-and-swap
    - lesson: watches
    - lesson: leases-and-locks
    - exercise: lease-expiry
    - lesson: failover-clients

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
    # Upgrading and extending a cluster
    - lesson: upgrades
    - lesson: custom-resources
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
    - lesson: ports
    - lesson: start-a-member
    - lesson: certificates
    - exercise: tls-rotation
    - lesson: install-etcd
    - exercise: install-etcd
    - lesson: slow-disks
    - exercise: slow-disk
    - lesson: timeouts-and-disks
    - exercise: tune-the-timeouts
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
    - lesson: placement
    - exercise: place-the-members
    - lesson: two-data-centers
    - exercise: lose-the-larger-site
    - lesson: corruption
    - exercise: corrupt-member
    - lesson: no-member-starts
    - exercise: after-a-power-cut
    - exercise: new-addresses
    - lesson: etcd-upgrades
    - exercise: upgrade-etcd
    - lesson: kubeadm-ha
    - exercise: kubeadm-stacked
    - lesson: restore-control-planes
    - exercise: restore-three-nodes
    - lesson: kubeadm-external-etcd
    - lesson: restrict-client-port
    - exercise: close-the-client-port
    - lesson: secrets-at-rest
    - lesson: scheduled-backups
    - exercise: schedule-backups
    - lesson: failure-scenarios
    - exercise: incident-two-down
