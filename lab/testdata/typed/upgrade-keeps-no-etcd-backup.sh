# flags="--topology kubeadm" want: ^/etc/kubernetes/tmp/kubeadm-backup-etcd-.*/member/snap/db$
# An upgrade leaves a copy of the local member's data for a manual rollback (section Recovering from a failure state). https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
sleep 5; sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update > /dev/null; apt-get install -y kubeadm > /dev/null
kubeadm upgrade apply v1.36.0 -y | grep SUCCESS
find /etc/kubernetes/tmp -type f
kubectl create namespace later; cd /etc/kubernetes
mv manifests/*.yaml /tmp/; sleep 45
rm -r /var/lib/etcd/member; cp -a tmp/kubeadm-backup-etcd-*/member /var/lib/etcd/; cp tmp/kubeadm-backup-manifests-*/* manifests/
sleep 40; kubectl version | grep Server; kubectl get namespace later default
# want: ^Server Version: v1.35.12\n(.*\n)*.*"later" not found
