package cluster

import (
	"testing"

	"quorumlab/lab/recording"
)

// TestGuides_slow types what guides of different kinds have people type on a node, in their
// order, and looks at what should come of it.
func TestGuides_slow(t *testing.T) {
	const (
		exports = "export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key; "
		save    = "sudo ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 FLAGS snapshot save /opt/backup/etcd.db; "
		lose    = exports + "etcdctl del /registry/secrets --prefix"
		there   = exports + "etcdctl get /registry/secrets --prefix --keys-only | grep -c registry"
	)
	for _, guide := range []struct {
		name, topology string
		typed          [][]string
	}{
		{"the documentation: a new directory, and the hostPath", recording.Kubeadm, [][]string{
			{save + lose, "Snapshot saved", "3\n"},
			{"etcdutl --write-out=table snapshot status /opt/backup/etcd.db", "TOTAL KEYS"},
			{"etcdutl --data-dir /var/lib/etcd-from-backup snapshot restore /opt/backup/etcd.db", "restored snapshot"},
			{"sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-from-backup|' " + manifestFile + "; systemctl restart kubelet; sleep 20"},
			{there, "3\n"},
		}},
		{"exam notes: every manifest is away while the old etcdctl restores", recording.Kubeadm, [][]string{
			{save + lose, "Snapshot saved"},
			{"cd /etc/kubernetes/manifests/ && mkdir ../away && mv *.yaml ../away/; watch -n 2 crictl ps & sleep 45; kill %1; crictl ps", "CONTAINER", "!Running\n"},
			{"ETCDCTL_API=3 etcdctl snapshot restore /opt/backup/etcd.db --data-dir /var/lib/etcd-new --cert=/etc/kubernetes/pki/etcd/server.crt --cacert=/etc/kubernetes/pki/etcd/ca.crt --key=/etc/kubernetes/pki/etcd/server.key", "Deprecated", "restored snapshot"},
			{"cd /etc/kubernetes/away; sed -i 's#/var/lib/etcd$#/var/lib/etcd-new#g' etcd.yaml; mv *.yaml ../manifests/; sleep 30"},
			{there, "3\n"},
		}},
		{"in place: the kubelet stopped, the old directory moved aside", recording.Kubeadm, [][]string{
			{save + lose, "Snapshot saved"},
			{"systemctl stop kubelet; crictl stop $(crictl ps -q --name etcd); mv /var/lib/etcd /var/lib/etcd-$(date +%F)"},
			{"etcdutl snapshot restore /opt/backup/etcd.db --data-dir=/var/lib/etcd; chmod 700 /var/lib/etcd; systemctl start kubelet; sleep 20; ls -d /var/lib/etcd*", "/var/lib/etcd\n", "/var/lib/etcd-2000-01-01"},
			{there, "3\n"},
		}},
		{"a nightly script: a name with the date, a copy elsewhere, old ones deleted", recording.Kubeadm, [][]string{
			{"cat > /usr/local/bin/etcd-backup.sh <<'END'\n#!/bin/bash\nset -euo pipefail\nDIR=/var/backups/etcd\nmkdir -p \"$DIR\"\nFILE=\"$DIR/etcd-$(date +%Y%m%d-%H%M%S).db\"\netcdctl --endpoints=https://127.0.0.1:2379 FLAGS snapshot save \"$FILE\" 2>/dev/null\netcdutl snapshot status \"$FILE\" -w json | jq -e '.totalKey > 0' > /dev/null\ntar -czf \"$DIR/pki-$(date +%F).tar.gz\" -C /etc/kubernetes pki\nscp -q \"$FILE\" node01:/var/backups/\nfind \"$DIR\" -name 'etcd-*.db' -mtime +7 -delete\necho \"saved $(basename \"$FILE\")\"\nEND\nchmod +x /usr/local/bin/etcd-backup.sh"},
			{"ssh node01 mkdir -p /var/backups; /usr/local/bin/etcd-backup.sh", "saved etcd-20000101-"},
			{"ssh node01 ls /var/backups; ls /var/backups/etcd", "etcd-20000101-", "pki-2000-01-01.tar.gz"},
		}},
		{"a broken control plane: from the kubelet inwards", recording.Kubeadm, [][]string{
			{"sed -i 's/--client-cert-auth=true/--client-cert-auth=ture/' " + manifestFile + "; sleep 90"},
			{"systemctl status kubelet --no-pager | head -3; journalctl -u kubelet --no-pager -n 50 | grep -o CrashLoopBackOff | tail -1", "active (running)", "CrashLoopBackOff"},
			{"crictl ps -a | grep -E 'etcd|apiserver'; crictl logs --tail 1 $(crictl ps -a --name etcd -q | head -1)", "Exited", "invalid"},
			{"tail -1 /var/log/pods/kube-system_etcd-*/etcd/*.log | tail -1", "stderr F"},
			{"sed -i 's/=ture/=true/' " + manifestFile + "; sleep 75; curl -k https://localhost:6443/livez", "ok"},
		}},
		{"the API server's flags: another port for etcd", recording.Kubeadm, [][]string{
			{"sed -i 's/--etcd-servers=https:\\/\\/127.0.0.1:2379/--etcd-servers=https:\\/\\/127.0.0.1:2380/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 50; crictl ps -a --name kube-apiserver", "Exited"},
			{"crictl logs $(crictl ps -a --name kube-apiserver --state exited -q | head -1) 2>&1 | tail -1", "context deadline exceeded"},
			{"grep etcd-servers /etc/kubernetes/manifests/kube-apiserver.yaml; ss -tlnp | grep etcd", "2380", "127.0.0.1:2379"},
		}},
		{"the API server's flags: one that is mistyped, a file that is not there, an image without its v", recording.Kubeadm, [][]string{
			{"cd /etc/kubernetes/manifests; sed -i 's/--etcd-servers=/--etcd-server=/' kube-apiserver.yaml; sleep 15; cat /var/log/containers/kube-apiserver-*.log", "stderr F Error: unknown flag: --etcd-server\n"},
			{"cd /etc/kubernetes/manifests; sed -i 's/--etcd-server=/--etcd-servers=/; s/sa.pub/sb.pub/' kube-apiserver.yaml; sleep 15; crictl logs $(crictl ps -a --name '^kube-api' -q | head -1)", `"command failed" err="open /etc/kubernetes/pki/sb.pub: no such file or directory"`},
			{"cd /etc/kubernetes/manifests; sed -i 's/sb.pub/sa.pub/; s/kube-apiserver:v1/kube-apiserver:1/' kube-apiserver.yaml; sleep 15; journalctl -u kubelet | tail -5", `with ErrImagePull`, "not found"},
			{"cd /etc/kubernetes/manifests; sed -i 's/kube-apiserver:1/kube-apiserver:v1/' kube-apiserver.yaml; sleep 25; kubectl get --raw /livez", "ok"},
		}},
		{"a rollout that cannot go on, and back", recording.Kubeadm, [][]string{
			{"kubectl create deployment app --image=nginx:1.25 --replicas=3; kubectl rollout status deployment/app", "successfully rolled out"},
			{"kubectl set image deployment/app nginx=nginx:1.161 --record; sleep 30; kubectl get pods", "--record will be removed in the future", "ImagePullBackOff"},
			{"kubectl describe pod -l app=app", `Failed to pull image "nginx:1.161"`, "nginx:1.161: not found", "Error: ErrImagePull", "Error: ImagePullBackOff"},
			{"kubectl rollout history deployment/app; kubectl rollout undo deployment/app; kubectl rollout status deployment/app", "2         kubectl set image deployment/app nginx=nginx:1.161 --record=true\n", "rolled back", "successfully rolled out"},
			{"kubectl edit deployment app <<< $'%s/replicas: 3/replicas: 4/\nwq'; sleep 5; kubectl get deployment app", "deployment.apps/app edited", "4/4"},
			{"kubectl run web --image=nginx:1.27; sleep 5; kubectl set image pod/web web=nginx:1.29; sleep 5; kubectl get pod web", "1/1     Running   1 ("},
			{"export SECRET=outside; kubectl exec -n kube-system etcd-controlplane -- env", "PATH=", "!SECRET"},
			{"echo given | kubectl exec -i -n kube-system etcd-controlplane -- cat; echo kept | kubectl exec -n kube-system etcd-controlplane -- cat; echo end", "given\nend\n"},
			{"kubectl create ingress web --rule='example.com/*=web:80' --dry-run=client -o yaml", "pathType: Prefix", "number: 80"},
		}},
		{"a pod's first containers, one that joins it, and what has no log yet", recording.Kubeadm, [][]string{
			{"cat > p.yaml <<'END'\napiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec:\n  initContainers:\n  - {name: one, image: busybox, command: [sleep, '4']}\n  - {name: side, image: nginx, restartPolicy: Always}\n  containers: [{name: app, image: nginx}]\nEND\nkubectl apply -f p.yaml; sleep 3; kubectl get pod p; kubectl logs p -c app", "0/2     Init:0/2", `container "app" in pod "p" is waiting to start: PodInitializing`},
			{"kubectl wait --for=condition=Ready pod/p; kubectl get pod p; kubectl logs p -c app -p", "2/2     Running   0", `previous terminated container "app" in pod "p" not found`},
			{"sed 's/name: p}/name: never}/; s/sleep, .4./\"false\"/' p.yaml | kubectl apply -f -; sleep 5; kubectl get pod never", "0/2     Init:CrashLoopBackOff"},
			{"kubectl run typo --image=nignx; sleep 3; kubectl logs typo; sleep 15; kubectl logs typo", "waiting to start: image can't be pulled", "waiting to start: trying and failing to pull image"},
			{"kubectl debug p -it --image=busybox --target=app -c look --profile=general; sleep 2; kubectl describe pod p; kubectl logs p -c look; kubectl get pod p", "was added to pod p", "Ephemeral Containers:\n  look:", "spec.ephemeralContainers{look}: Container started", "2/2     Running   0"},
		}},
		{"ways into the cluster: a proxy, a forwarded port, a copied file, a debugging pod", recording.Kubeadm, [][]string{
			{"kubectl proxy & sleep 1; curl -s 127.0.0.1:8001/api/v1/namespaces/default; curl -s localhost:8001/version; kubectl proxy; kill %1; sleep 1; curl -s localhost:8001", "Starting to serve on 127.0.0.1:8001\n", `"phase": "Active"`, "gitVersion", "address already in use", "(exit 7)"},
			{"kubectl port-forward -n kube-system pod/etcd-controlplane 9000:2381 & sleep 1; curl -s localhost:9000/health; kill %1", "Forwarding from 127.0.0.1:9000 -> 2381\n", "Handling connection for 9000\n", `{"health":"true"`},
			{"kubectl run web --image=nginx; sleep 5; kubectl port-forward web 8080:80 & sleep 6; curl -s localhost:8080; echo $?; jobs; curl -s localhost:8080; echo $?", "connection refused", "error: lost connection to pod\n", "52\n", "Exit 1", "\n7\n"},
			{"kubectl cp kube-system/etcd-controlplane:/etc/kubernetes/manifests/etcd.yaml e.yaml; grep -c image: e.yaml; kubectl cp e.yaml web:/tmp/e.yaml", "Removing leading", "1\n", "cannot run commands in container"},
			{"kubectl debug node/node01 -it --image=busybox -- chroot /host systemctl is-active kubelet; kubectl get pods", "Creating debugging pod node-debugger-node01-", "\nactive\n", "node-debugger-node01-"},
			{"kubectl debug web --copy-to=copy --set-image=web=httpd; sleep 5; kubectl get pod copy -o jsonpath='{.spec.containers[*].image} {.status.phase}'; timeout 2 kubectl attach copy", "httpd Running", "try pressing enter"},
			{"printf '#!/bin/sh\\necho hello $1\\n' > /usr/local/bin/kubectl-greet; kubectl greet you; chmod +x /usr/local/bin/kubectl-greet; kubectl greet you; kubectl plugin list", "unknown command \"greet\"", "hello you\n", "/usr/local/bin/kubectl-greet\n"},
		}},
		{"a node is made ready, and the shell for an exam", recording.Kubeadm, [][]string{
			{"alias k=kubectl; source <(kubectl completion bash); complete -o default -F __start_kubectl k; export do='--dry-run=client -o yaml'; kubectl run x --image=nginx $do", "name: x"},
			{"sudo swapoff -a; sudo modprobe br_netfilter; sudo sysctl --system; sysctl net.ipv4.ip_forward; sysctl -w net.ipv4.ip_forward=0; sysctl net.ipv4.ip_forward; sysctl nosuch", "ip_forward = 1\nnet.ipv4.ip_forward = 0\nnet.ipv4.ip_forward = 0\n", "cannot stat /proc/sys/nosuch"},
			{"kubectl get pods -n kube-system", "etcd-controlplane                      1/1     Running   0          1"},
		}},
		{"a user by certificate, signed in the cluster and by hand", recording.Kubeadm, [][]string{
			{`openssl genrsa -out jane.key 3072; openssl req -new -key jane.key -out jane.csr -subj "/CN=jane/O=dev"; openssl req -in jane.csr -noout -text`, "Subject: CN = jane, O = dev\n", "Public-Key: (3072 bit)", "sha256WithRSAEncryption"},
			{"cat <<EOF | kubectl apply -f -\napiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata:\n  name: jane\nspec:\n  request: $(cat jane.csr | base64 | tr -d \"\\n\")\n  signerName: kubernetes.io/kube-apiserver-client\n  expirationSeconds: 600\n  usages:\n  - client auth\nEOF", "jane created"},
			{"kubectl certificate approve jane; kubectl wait csr/jane --for=jsonpath={.status.certificate}; kubectl get csr jane", "10m", "Approved,Issued"},
			{"kubectl get csr jane -o jsonpath='{.status.certificate}' | base64 -d > jane.crt; openssl verify -CAfile /etc/kubernetes/pki/ca.crt jane.crt", "jane.crt: OK"},
			{"kubectl config set-credentials jane --client-certificate=jane.crt --client-key=jane.key --embed-certs; kubectl config set-context jane --cluster=kubernetes --user=jane; kubectl --context jane get pods", `User "jane" cannot list resource "pods"`},
			{"kubectl create rolebinding devs --clusterrole=view --group=dev; kubectl --context jane get pods; kubectl --context jane auth can-i list secrets", "toolbox", "no\n"},
			{"sleep 590"},
			{"sleep 20; kubectl --context jane get pods", "You must be logged in to the server (Unauthorized)"},
			{"openssl x509 -req -in jane.csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -CAcreateserial -out jane.crt -days 30; kubectl config set-credentials jane --client-certificate=jane.crt --client-key=jane.key; kubectl --context jane get pods", "self-signature ok", "toolbox"},
			{`openssl req -x509 -nodes -days 365 -newkey rsa:2048 -keyout tls.key -out tls.crt -subj "/CN=example.com" -addext "subjectAltName = DNS:example.com"; openssl x509 -in tls.crt -noout -ext subjectAltName; kubectl create secret tls web --cert=tls.crt --key=tls.key`, "DNS:example.com", "secret/web created"},
		}},
		{"a token of a service account, until it ends", recording.Kubeadm, [][]string{
			{"kubectl create sa robot; kubectl create clusterrolebinding robot --clusterrole=view --serviceaccount=default:robot; kubectl create token robot --duration=10m > token; curl -sk -H \"Authorization: Bearer $(cat token)\" https://10.0.0.11:6443/api/v1/namespaces/default/pods", `"kind": "PodList"`},
			{"kubectl --kubeconfig=/dev/null -s https://10.0.0.11:6443 --insecure-skip-tls-verify --token=$(cat token) auth whoami", "system:serviceaccount:default:robot", "JTI="},
			{"sleep 590"},
			{"sleep 20; curl -sk -H \"Authorization: Bearer $(cat token)\" https://10.0.0.11:6443/api/v1/namespaces/default/pods", `"code": 401`},
			{"kubectl run web --image=nginx; sleep 5; kubectl create token robot --bound-object-kind=Pod --bound-object-name=web > token; kubectl delete pod web; curl -sk -H \"Authorization: Bearer $(cat token)\" https://10.0.0.11:6443/api/v1/namespaces/default/pods", `"code": 401`},
		}},
		{"a disruption budget holds a drain up, and lets it go on", recording.Kubeadm, [][]string{
			{"kubectl create deployment web --image=nginx --replicas=2; kubectl create pdb web --selector=app=web --min-available=1; kubectl rollout status deployment/web; sleep 2; kubectl get pdb", "web    1               N/A               1 "},
			{"kubectl drain node01 --ignore-daemonsets --delete-emptydir-data --force --timeout=60s; kubectl describe pdb web", "default/web-", "would violate the pod's disruption budget", "Allowed disruptions:  0"},
			{"kubectl delete pdb web; kubectl drain node01 --ignore-daemonsets --delete-emptydir-data --force", "node/node01 drained"},
		}},
		{"an upgrade: kubeadm, the control plane, then the kubelet of each node", recording.Kubeadm, [][]string{
			{"kubeadm upgrade plan; kubeadm upgrade apply v1.36.0 -y", "nothing to upgrade to", `higher than the kubeadm minor release (36 > 35)`},
			{"sudo apt-get install -y kubeadm=1.36.0-1.1; echo $?", "E: Version '1.36.0-1.1' for 'kubeadm' was not found\n100\n"},
			{"sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list; sudo apt update; sudo apt-cache madison kubeadm", "stable:/v1.36/deb", "   kubeadm | 1.36.0-1.1 | https"},
			{"sudo apt-mark hold kubeadm; sudo apt-get install -y kubeadm='1.36.0-*'", "kubeadm set on hold.", "E: Held packages were changed"},
			{"sudo apt-mark unhold kubeadm && sudo apt-get update && sudo apt-get install -y kubeadm='1.36.0-*' && sudo apt-mark hold kubeadm; kubeadm version -o short", "Setting up kubeadm (1.36.0-1.1)", "set on hold.\nv1.36.0\n"},
			{"kubeadm upgrade plan; kubeadm upgrade apply v1.36.0 -y; kubectl version", "kubeadm upgrade apply v1.36.0", `SUCCESS! A control plane node of your cluster was upgraded to "v1.36.0"`, "Client Version: v1.35.12\n", "Server Version: v1.36.0\n"},
			{"kubectl drain controlplane --ignore-daemonsets; sudo apt-get install -y kubelet=1.36.0-1.1 kubectl=1.36.0-1.1; sudo systemctl daemon-reload; sudo systemctl restart kubelet; kubectl uncordon controlplane; sleep 3; kubectl get nodes", "uncordoned", "controlplane   Ready    control-plane   ", "v1.36.0\n", "v1.35.12\n"},
			{"ssh node01 kubeadm upgrade node", "install the matching package first"},
			{"ssh node01 \"sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list; apt-get update -qq; apt-get install -y kubeadm kubelet; kubeadm upgrade node; systemctl restart kubelet\"; sleep 3; kubectl get nodes", "successfully upgraded!", "!v1.35.12"},
			{"sudo apt install -y etcd-client jq; dpkg -l | grep kube; sudo apt install nosuch", "jq is already the newest version", "hi  kubeadm  1.36.0-1.1", "Unable to locate package nosuch"},
		}},
		{"certificates: dates by openssl, renewed by kubeadm", recording.Kubeadm, [][]string{
			{"for c in $(find /etc/kubernetes/pki -name '*.crt' | sort); do echo \"$c $(openssl x509 -enddate -noout -in $c | cut -d= -f2)\"; done", "/etc/kubernetes/pki/etcd/server.crt Dec 31 00:00:00 2000 GMT"},
			{"openssl verify -CAfile /etc/kubernetes/pki/etcd/ca.crt /etc/kubernetes/pki/apiserver-etcd-client.crt", ": OK"},
			{"cp -a /etc/kubernetes/pki /root/pki-old; kubeadm certs renew all; cmp /root/pki-old/etcd/server.crt /etc/kubernetes/pki/etcd/server.crt", "Done renewing", "differ"},
			{"mv /etc/kubernetes/manifests/*.yaml /tmp; sleep 40; mv /tmp/*.yaml /etc/kubernetes/manifests; sleep 30; " + exports + "etcdctl endpoint health", "is healthy"},
		}},
		{"a member of its own machine: env file, unit, enable --now", recording.External, [][]string{
			{"ssh etcd-3 'systemctl disable --now etcd; rm -rf /var/lib/etcd/*'; sleep 2", "Removed"},
			{"CERTS='--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/apiserver-etcd-client.crt --key=/etc/kubernetes/pki/apiserver-etcd-client.key --endpoints=https://10.0.0.11:2379'; etcdctl $CERTS member remove $(etcdctl $CERTS member list | awk -F, '/etcd-3/{print $1}'); sleep 6; etcdctl $CERTS member add etcd-3 --peer-urls=https://10.0.0.13:2380", "removed from cluster", "added to cluster", `ETCD_INITIAL_CLUSTER_STATE="existing"`},
			{"ssh etcd-3 'systemctl daemon-reload && systemctl enable --now etcd && systemctl is-active etcd'", "Created symlink", "active"},
			{"ssh etcd-1 'etcdctl FLAGS endpoint health --cluster 2>&1 | grep -c is.healthy'", "3\n"},
		}},
		{"a dead control plane is taken out and a fresh directory joins", recording.Stacked, [][]string{
			{exports + "ssh controlplane-3 'mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 5; rm -rf /var/lib/etcd'; etcdctl member remove $(etcdctl member list | grep controlplane-3 | cut -d, -f1)", "removed from cluster"},
			{exports + "sleep 6; etcdctl member add controlplane-3 --peer-urls=https://10.0.0.13:2380 | grep STATE", "existing"},
			{"ssh controlplane-3 \"sed -i 's#--initial-cluster=.*#--initial-cluster=controlplane-1=https://10.0.0.11:2380,controlplane-2=https://10.0.0.12:2380,controlplane-3=https://10.0.0.13:2380#' /root/etcd.yaml; mv /root/etcd.yaml /etc/kubernetes/manifests/\"; sleep 20"},
			{exports + "etcdctl member list -w table; etcdctl endpoint health --cluster 2>&1 | grep -c is.healthy", "started | controlplane-3", "3\n"},
		}},
		{"two of three control planes are lost: a new cluster of the one that is left", recording.Stacked, [][]string{
			{"lab power controlplane-2 controlplane-3 off; sed -i '/- etcd$/a\\    - --force-new-cluster' " + manifestFile + "; sleep 25"},
			{"sed -i '/force-new-cluster/d' " + manifestFile + "; sleep 20; " + exports + "etcdctl member list; etcdctl get /registry/secrets --prefix --keys-only | grep -c registry", "started, controlplane-1", "!controlplane-2", "3\n"},
		}},
	} {
		t.Run(guide.name, func(t *testing.T) {
			tellOf(t, recording.World{Topology: guide.topology}, func(s *story) { s.expects(s.config.FirstControlPlane(), guide.typed...) })
		})
	}
}
