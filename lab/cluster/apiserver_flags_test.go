package cluster

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/cluster/controlplane"
	"quorumlab/lab/recording"
)

// apiServerSetup starts two separate etcd clusters, on server-1 and server-2.
const apiServerSetup = `set -e
cd /usr/local/bin
curl -sL https://storage.googleapis.com/etcd/v3.6.16/etcd-v3.6.16-linux-amd64.tar.gz | tar xz --strip-components=1
wget -q https://dl.k8s.io/v1.35.12/bin/linux/amd64/{kubeadm,kubectl,kube-apiserver}; chmod +x *
printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\netcd: {local: {serverCertSANs: [10.0.0.12]}}' > /c.yaml
kubeadm init phase certs all --config /c.yaml; kubeadm init phase kubeconfig all
cd /etc/kubernetes/pki
echo 'secret,jane,1,"system:masters"' > tokens.csv
echo '{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{resources: [secrets],
  providers: [{aescbc: {keys: [{name: k, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}]}]}' > encryption.yaml
for ip in 10.0.0.11 10.0.0.12; do
  scp /usr/local/bin/etcd etcd/ca.crt etcd/server.* $ip:/opt/
  ssh $ip 'cat > /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl start etcd' <<END
[Service]
ExecStart=/opt/etcd --name default --data-dir /var/lib/etcd --cert-file /opt/server.crt --key-file /opt/server.key \
  --trusted-ca-file /opt/ca.crt --client-cert-auth --listen-client-urls https://0.0.0.0:2379 --advertise-client-urls https://$ip:2379 \
  --listen-peer-urls http://$ip:2380 --initial-advertise-peer-urls http://$ip:2380 --initial-cluster default=http://$ip:2380
END
done
sleep 3`

// apiServerProbe runs kube-apiserver with flags, and then a probe.
const apiServerProbe = `cd /etc/kubernetes/pki
export KUBECONFIG=../super-admin.conf ETCDCTL_CACERT=etcd/ca.crt ETCDCTL_CERT=etcd/peer.crt ETCDCTL_KEY=etcd/peer.key
api() { curl -sk https://10.0.0.11:6443"$@"; }
pod() { kubectl run p --image nginx --dry-run=server -o yaml "$@"; }
service() { kubectl create service nodeport s --tcp 80 --dry-run=server -o yaml; }
event() { echo "{apiVersion: v1, kind: Event, metadata: {name: e$RANDOM}, involvedObject: {namespace: default}}" | kubectl create -f -; }
leases() { for id in $(etcdctl lease list | tail -n +2); do etcdctl lease timetolive $id; done; }
kube-apiserver %s > /tmp/log 2>&1 &
sleep 4
{ %s; } 2>&1
kill $! 2> /dev/null; wait`

// flagEffects shows, for each simulated flag, output that appears with the flag and not without it.
var flagEffects = map[string]struct{ args, probe, want string }{
	"advertise-address":  {"=10.0.0.99", "kubectl get endpoints kubernetes", "10.0.0.99"},
	"allow-privileged":   {"", "pod --privileged", "privileged: true"},
	"anonymous-auth":     {"=false", "api /version", "Unauthorized"},
	"authorization-mode": {"=AlwaysAllow", "kubectl auth can-i list secrets --as jane", "yes"},
	"bind-address":       {"=10.0.0.99", "cat /tmp/log", "10.0.0.99:6443: bind: cannot assign requested address"},
	"cert-dir":           {"=/tmp/own --tls-cert-file= --tls-private-key-file=", "curl -s --cacert /tmp/own/apiserver.crt https://127.0.0.1:6443/version", "gitVersion"},
	"client-ca-file":     {"=etcd/ca.crt", "api /api --cert etcd/peer.crt --key etcd/peer.key", "APIVersions"},

	"default-not-ready-toleration-seconds":   {"=17", "pod", "tolerationSeconds: 17"},
	"default-unreachable-toleration-seconds": {"=18", "pod", "tolerationSeconds: 18"},

	"enable-admission-plugins":     {"=NodeRestriction", "pod --kubeconfig ../kubelet.conf", "can only create mirror pods"},
	"encryption-provider-config":   {"=encryption.yaml", "kubectl create secret generic s; etcdctl del --prev-kv /registry/secrets/default/s", "k8s:enc:aescbc"},
	"etcd-cafile":                  {"=ca.crt", "cat /tmp/log", "unknown authority"},
	"etcd-certfile":                {"=etcd/peer.crt", "cat /tmp/log", "does not match"},
	"etcd-keyfile":                 {"=etcd/peer.key", "cat /tmp/log", "does not match"},
	"etcd-compaction-interval":     {"=1s", "etcdctl get a --rev 1", "has been compacted"},
	"etcd-healthcheck-timeout":     {"=1ns", "api /livez", "[-]etcd failed"},
	"etcd-readycheck-timeout":      {"=1ns", "api /readyz", "[-]etcd-readiness failed"},
	"etcd-prefix":                  {"=/other", "kubectl get ns -o name | grep public; etcdctl get /other/namespaces/default --keys-only", "kube-public\n/other/"},
	"etcd-servers":                 {"=https://10.0.0.13:2379", "cat /tmp/log", "10.0.0.13:2379"},
	"etcd-servers-overrides":       {"=/events#https://10.0.0.12:2379", "event; kubectl get events -o name | wc -l; etcdctl --endpoints 10.0.0.12:2379 get / --prefix --keys-only", "\n1\n/registry/events/default/"},
	"event-ttl":                    {" 100s", "event; leases", "TTL(105s)"},
	"help":                         {"", "cat /tmp/log", "--audit-log-path (not simulated)"},
	"lease-reuse-duration-seconds": {"=7", "event; leases", "TTL(3607s)"},
	"request-timeout":              {"=1ns", "kubectl get ns default", "Timeout"},
	"secure-port":                  {"=8443", "curl -sk https://10.0.0.11:8443/version", "gitVersion"},

	"service-account-issuer":           {"=https://else", "kubectl create token default -o yaml", "https://else"},
	"service-account-key-file":         {"=ca.crt", `api /api -H "Authorization: Bearer $(kubectl create token default)"`, "Unauthorized"},
	"service-account-signing-key-file": {"=rsa.key --service-account-key-file=rsa.key", `t=$(kubectl create token default); api /api -fH "Authorization: Bearer $t" && echo ${t:0:20} | base64 -d`, "RS256"},

	"service-cluster-ip-range": {"=10.32.0.0/24", "service", "clusterIP: 10.32.0."},
	"service-node-port-range":  {"=20000-20000", "service", "nodePort: 20000"},
	"storage-backend":          {"=etcd2", "cat /tmp/log", "allowed values: etcd3"},
	"tls-cert-file":            {"=etcd/peer.crt --tls-private-key-file=etcd/peer.key", "kubectl get ns", "unknown authority"},
	"tls-private-key-file":     {"=etcd/peer.key", "cat /tmp/log", "does not match"},
	"token-auth-file":          {"=tokens.csv", "api /api/v1/secrets -H 'Authorization: Bearer secret'", "SecretList"},
	"version":                  {"", "cat /tmp/log", "Kubernetes v1.35.12"},
}

// TestAPIServerFlags requires that every flag in the table either has an effect or is reported as not simulated.
func TestAPIServerFlags(t *testing.T) {
	const base = "--etcd-servers=https://10.0.0.11:2379 --etcd-cafile=etcd/ca.crt --etcd-certfile=etcd/server.crt " +
		"--etcd-keyfile=etcd/server.key --tls-cert-file=apiserver.crt --tls-private-key-file=apiserver.key " +
		"--client-ca-file=ca.crt --authorization-mode=Node,RBAC --service-account-issuer=https://lab " +
		"--service-account-key-file=sa.pub --service-account-signing-key-file=sa.key "
	tellOf(t, recording.World{Topology: recording.Bare}, func(s *story) {
		s.expects("server-1", []string{apiServerSetup, "!(exit"})
		run := func(args, probe string) string {
			return s.on("server-1", fmt.Sprintf(apiServerProbe, base+args, probe))
		}
		run("", "kubectl create serviceaccount default; openssl genrsa -out rsa.key")
		var others []string
		for _, flag := range controlplane.FlagTable("kube-apiserver") {
			effect, listed := flagEffects[flag.Name]
			if listed != flag.Simulated {
				t.Errorf("--%s: simulated is %v, but tested for an effect is %v", flag.Name, flag.Simulated, listed)
			}
			if !listed {
				others = append(others, "--"+flag.Name)
				continue
			}
			if got := run("", effect.probe); strings.Contains(got, effect.want) {
				t.Errorf("without --%s: unexpected %q in:\n%s", flag.Name, effect.want, got)
			}
			if got := run("--"+flag.Name+effect.args, effect.probe); !strings.Contains(got, effect.want) {
				t.Errorf("with --%s: expected %q in:\n%s", flag.Name, effect.want, got)
			}
		}
		others = append(others, "--authorization-mode=Webhook", "--enable-admission-plugins=AlwaysPullImages")
		got := strings.Fields(run(strings.Join(others, " "), "grep 'does not simulate' /tmp/log | grep -o -e '--[^,]*'"))
		if slices.Sort(others); !slices.Equal(slices.Sorted(slices.Values(got)), others) {
			t.Errorf("reported as not simulated: %v\nwant: %v", got, others)
		}
	})
}
