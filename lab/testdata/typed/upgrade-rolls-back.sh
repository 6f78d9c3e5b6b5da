# --topology kubeadm: a control plane that does not come back gets its manifests back, and a broken scheduler stops an upgrade.
mkdir patches; echo '[{op: add, path: /spec/containers/0/command/-, value: --no-such-flag}]' > patches/etcd+json.yaml
printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: UpgradeConfiguration\ntimeouts: {upgradeManifests: 40s}
apply: {kubernetesVersion: v1.35.12, patches: {directory: patches}}\n' > upgrade.yaml
kubeadm upgrade apply -y --config upgrade.yaml; grep -c no-such-flag /etc/kubernetes/manifests/etcd.yaml
# want: ^\[upgrade/etcd\] Etcd was rolled back and is now available
# want: rolled the state back to pre-upgrade state(.*\n)+0$
sleep 60; mv /etc/kubernetes/manifests/kube-scheduler.yaml .; sleep 30; kubeadm upgrade plan
# want: ERROR CreateJob\]: Job "upgrade-health-check-\d+" in the namespace "kube-system" did not complete in 15s
# want: ERROR StaticPodManifest.*kube-scheduler.yaml
