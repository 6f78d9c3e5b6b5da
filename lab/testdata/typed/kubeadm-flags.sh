# --topology kubeadm: the effect of each kubeadm flag that the lab simulates. TestKubeadmFlags requires every one here.
cd /etc/kubernetes; export KUBECONFIG=/etc/kubernetes/admin.conf
kubeadm certs check-expiration --output jsonpath={.nosuch} --allow-missing-template-keys=false
# want: nosuch is not found
kubeadm config print init-defaults --component-configs KubeProxyConfiguration | tee old.yaml | grep 'kind: KubeProxy'
# want: ^kind: KubeProxyConfiguration
kubeadm config migrate --old-config old.yaml --new-config new.yaml; grep 'kind: Init' new.yaml
# want: ^kind: InitConfiguration
kubeadm kubeconfig user --client-name jane --org dev --validity-period 4s > jane.conf; kubectl --kubeconfig jane.conf auth whoami
# want: jane\n.*dev
sleep 5; kubeadm token list --kubeconfig jane.conf
# want: failed to list bootstrap tokens
kubeadm token create --description mine --groups system:bootstrappers:x --ttl 2h --usages authentication --print-join-command
kubeadm token list
# want: ^kubeadm join (.*\n)*.* 1h .* authentication +mine +system:bootstrappers:x

kubeadm upgrade diff v1.36.0 --context-lines 0 | head -7
# want: ^@@ -\d+ \+\d+ @@\n-.*image.*\n\+.*image
kubeadm upgrade plan v1.36.0 --etcd-upgrade=false --print-config | grep -E '^etcd|clusterName|kube-proxy|^Note'
# want: clusterName: kubernetes\nkube-proxy .*\nNote: Before you can perform this upgrade
kubeadm upgrade apply v1.34.3 --yes --dry-run 2>&1 | grep -A2 'invalid'; kubeadm upgrade apply v1.34.3 --force --dry-run | tail -1
# want: can only be used to upgrade to Kubernetes version 1.35\n.*Finished dryrunning
mkdir patches; echo 'metadata: {labels: {patched: "yes"}}' > patches/kube-scheduler.yaml; echo 'maxPods: 7' > patches/kubeletconfiguration+merge.yaml
touch patches/notes.txt
kubeadm upgrade node --patches patches --certificate-renewal=false --skip-phases addon,post-upgrade | grep -E 'patches|Renewing|addon|env file'
# want: Ignored the following files: \[notes.txt\]\n.*strategic.*"kube-scheduler"\n.*merge-patch.*"kubeletconfiguration"\n--
echo --; kubectl -n kube-system get pods -l patched=yes; grep maxPods /var/lib/kubelet/config.yaml
# want: ^kube-scheduler-controlplane .*\nmaxPods: 7
kubeadm upgrade node --skip-phases nosuch
# want: invalid phase name: nosuch

printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ResetConfiguration\ndryRun: true\n' > reset.yaml; kubeadm reset --config reset.yaml
# want: Would stop the kubelet
kubeadm reset --force --cleanup-tmp-dir > /dev/null; ssh node01 kubeadm reset -f > /dev/null 2>&1; echo left: $(ls tmp)
# want: ^left:$
kubeadm init phase kubeconfig admin --kubeconfig-dir /tmp/none --dry-run; kubeadm init phase certs ca --cert-dir /opt/pki
kubeadm init phase kubeconfig admin --kubeconfig-dir /tmp/other --cert-dir /opt/pki; ls /tmp/none /tmp/other
# want: Would run the phase kubeconfig/admin(.*\n)*.*/tmp/none.*No such(.*\n)*admin.conf
kubeadm init phase control-plane all --cert-dir /opt/pki --image-repository example.org --kubernetes-version 1.35.1 > /dev/null
grep -h -e image: -e cluster-signing-cert-file manifests/kube-controller-manager.yaml; rm manifests/*
# want: =/opt/pki/ca.crt\n.*example.org/kube-controller-manager:v1.35.1

key=$(kubeadm certs certificate-key); token=abcdef.0123456789abcdef; touch /var/lib/etcd/left
kubeadm init --apiserver-advertise-address 10.0.0.11 --apiserver-bind-port 8443 --apiserver-cert-extra-sans api.example \
  --control-plane-endpoint controlplane --node-name first --pod-network-cidr 10.1.0.0/16 --service-cidr 10.2.0.0/16 \
  --service-dns-domain corp --token $token --token-ttl 3h --upload-certs --certificate-key $key --skip-token-print \
  --skip-certificate-key-print --ignore-preflight-errors DirAvailable--var-lib-etcd --skip-phases addon
# want: WARNING DirAvailable--var-lib-etcd
# want: apiserver serving cert is signed for DNS names \[.*svc.corp api.example controlplane\] and IPs \[10.2.0.1 10.0.0.11\]
# want: kubeadm join controlplane:8443 --token <value withheld>(.*\n)*.*--certificate-key <value withheld>
grep cluster-cidr manifests/*; kubeadm token list; kubectl get nodes
# want: 10.1.0.0/16(.*\n)*abcdef.0123456789abcdef +2h .* authentication,signing (.*\n)*first
kubeadm init phase addon kube-proxy --print-manifest --kubernetes-version 1.35.2 | grep image:; kubectl -n kube-system get ds
# want: kube-proxy:v1.35.2\nNo resources found

join="ssh node01 kubeadm join phase control-plane-prepare download-certs controlplane:8443 --control-plane --certificate-key $key"
$join --discovery-token $token --tls-bootstrap-token $token --discovery-token-ca-cert-hash sha256:$key
# want: none of the public keys
$join --token $token --discovery-token-unsafe-skip-ca-verification; ssh node01 ls -1 /etc/kubernetes/pki
# want: ^sa.key
scp admin.conf node01:; ssh node01 'rm -r /etc/kubernetes/pki; kubeadm join --discovery-file admin.conf'
# want: This node has joined the cluster
