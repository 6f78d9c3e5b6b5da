# flags="--topology stacked" want: ^proxy: .*kube-proxy:v1\.35\.
# Since 1.28, kube-proxy and CoreDNS are upgraded only with the last control plane. https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
sleep 5; sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update > /dev/null; apt-get install -y kubeadm > /dev/null
kubeadm upgrade apply v1.36.0 -y | grep -iE 'addon|SUCCESS'
echo proxy: $(kubectl -n kube-system get ds kube-proxy -o jsonpath='{.spec.template.spec.containers[0].image}')
kubeadm upgrade plan 2>&1 | grep Different
# want: v1\.35\.12 on nodes \[controlplane-2 controlplane-3\], v1\.36\.0 on nodes \[controlplane-1\]
for n in 2 3; do ssh controlplane-$n kubeadm upgrade node 2>&1 | grep -E 'addon|^lab:'; done
# want: ^lab: the cluster runs v1.36.0, and this kubeadm is v1.35.12
# want: instances \[controlplane-3\] have not been upgraded
# want: Applied essential addon: kube-proxy
kubectl -n kube-system get ds kube-proxy -o wide
# want: kube-proxy:v1\.36\.0
