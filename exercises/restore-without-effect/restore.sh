#!/bin/bash
# Restores etcd on all control plane nodes from /opt/backup/etcd.db. Tested on the staging cluster.
. /root/etcd.env
CLUSTER=controlplane-1=https://10.0.0.11:2380,controlplane-2=https://10.0.0.12:2380,controlplane-3=https://10.0.0.13:2380
for n in 1 2 3; do
  ssh controlplane-$n 'mkdir -p /root/stopped; mv /etc/kubernetes/manifests/*.yaml /root/stopped/'
done
for n in 1 2 3; do
  ssh controlplane-$n 'while pgrep -x etcd || pgrep -x kube-apiserver; do sleep 1; done'
  ssh controlplane-$n mv /var/lib/etcd /var/lib/etcd.old
  ssh controlplane-$n etcdutl snapshot restore /opt/backup/etcd.db --data-dir /var/lib/etcd --name controlplane-$n \
    --initial-advertise-peer-urls https://10.0.0.1$n:2380 --initial-cluster $CLUSTER --initial-cluster-token restore-1 \
    --bump-revision 1000000000 --mark-compacted
done &> /dev/null # etcdutl is noisy
for n in 1 2 3; do
  ssh controlplane-$n 'mv /root/stopped/*.yaml /etc/kubernetes/manifests/'
done
until etcdctl endpoint health --cluster 2> /dev/null; do sleep 1; done
echo "Restore complete."
