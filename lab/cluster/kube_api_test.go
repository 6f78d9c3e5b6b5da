package cluster

import (
	"testing"

	"quorumlab/lab/recording"
)

// TestKubeAPI asks an API server by curl, as the admin and as others.
func TestKubeAPI(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		const admin = "curl -sk --cert /root/a.crt --key /root/a.key "
		const api = "https://127.0.0.1:6443"
		s.expects("controlplane",
			[]string{`for f in certificate key; do grep client-$f-data /etc/kubernetes/admin.conf | cut -d: -f2 | tr -d ' ' | base64 -d > /root/a.$f; done; mv /root/a.certificate /root/a.crt; head -1 /root/a.crt`, "BEGIN CERTIFICATE"},
			[]string{"curl -sk " + api + "/readyz", "ok"},
			[]string{"curl -sk " + api + "/api/v1/nodes", `nodes is forbidden: User \"system:anonymous\" cannot list resource \"nodes\" in API group \"\" at the cluster scope`},
			[]string{admin + api + "/api/v1/nodes | jq -r '.items[].metadata.name'", "controlplane\nnode01"},
			[]string{admin + `-H 'Content-Type: application/json' -d '{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a"},"data":{"a":"1"}}' ` + api + "/api/v1/namespaces/default/configmaps | jq -r .data.a", "1"},
			[]string{admin + api + "/api/v1/namespaces/default/configmaps/a | jq -r .metadata.namespace", "default"},
			[]string{admin + `-X PATCH -H 'Content-Type: application/merge-patch+json' -d '{"data":{"b":"2"}}' ` + api + "/api/v1/namespaces/default/configmaps/a | jq -c .data", `{"a":"1","b":"2"}`},
			[]string{admin + "-X DELETE " + api + "/api/v1/namespaces/default/configmaps/a | jq -r .status", "Success"},
			[]string{admin + api + "/api/v1/namespaces/default/configmaps/a", `configmaps \"a\" not found`},
			[]string{admin + "-H 'Impersonate-User: ada' " + api + "/api/v1/nodes", `User \"ada\" cannot list resource`},
		)
	})
}

// asks puts a script in place that asks the API as the admin: METHOD PATH [JSON].
const asks = `printf 'curl -sk --cert /root/a.crt --key /root/a.key -H "Content-Type: ${4:-application/json}" -X $1 ${3:+-d "$3"} "https://127.0.0.1:6443$2"\n' > /root/ask; ` +
	`for f in certificate key; do grep client-$f-data /etc/kubernetes/admin.conf | cut -d: -f2 | tr -d ' ' | base64 -d > /root/a.$f; done; mv /root/a.certificate /root/a.crt; `

const configMaps = "/api/v1/namespaces/default/configmaps"

func makes(name string) string {
	return "sh /root/ask POST " + configMaps + ` '{"metadata":{"name":"` + name + `"},"data":{"a":"1"}}' | jq -r .metadata.name; `
}

func deletes(name string) string {
	return "sh /root/ask DELETE " + configMaps + "/" + name + " | jq -r .status,.message; "
}

// TestKubeRestore: what people read after a restore under an API server that keeps running.
func TestKubeRestore(t *testing.T) {
	const (
		exported = "export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key; "
		change   = "; sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' " + manifestFile + "; sleep 12"
		list     = "kubectl get cm -o name"
	)
	save := asks + exported + makes("kept") + "etcdctl snapshot save /opt/backup.db >/dev/null 2>&1; " + deletes("kept") + makes("newer") + "for i in $(seq 60); do etcdctl put /passed $i >/dev/null; done"
	for _, test := range []struct {
		name  string
		lines [][]string
	}{
		{"the cache shows a world that is gone", [][]string{
			{save, "kept\nSuccess\nnull\nnewer"},
			{"etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored 2>/dev/null" + change, ""},
			{list, "newer", "!kept"},
			{"kubectl get cm kept -o name", "kept"},
			{"kubectl get cm newer", `configmaps "newer" not found`},
			{deletes("newer"), `configmaps "newer" not found`},
			{makes("last") + list, "configmap/newer", "!kept", "!configmap/last"},
			{"crictl stop $(crictl ps -q --name kube-apiserver); sleep 20; " + list, "kept", "last", "!newer"},
		}},
		{"a raised revision is noticed", [][]string{
			{save, "newer"},
			{"etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000 --mark-compacted 2>/dev/null" + change, ""},
			{list, "kept", "!newer"},
			{makes("after") + list, "after", "kept"},
			{"crictl logs $(crictl ps -q --name kube-apiserver) 2>&1 | grep compacted", "watch chan error: etcdserver: mvcc: required revision has been compacted"},
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) { s.expects("controlplane", test.lines...) })
		})
	}
}

// TestKubeWithoutEtcd: how long people wait, and what they read then.
func TestKubeWithoutEtcd(t *testing.T) {
	const timed = "s=$(date +%s); "
	const took = "; echo took $(($(date +%s)-s))"
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{asks + "sleep 15; mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 3; " + timed + "kubectl get --raw /livez/etcd" + took, "error getting data from etcd: context deadline exceeded", "took 2"},
			[]string{"kubectl get --raw '/api/v1/namespaces/shop/pods?resourceVersion=0' | head -c 120", `{"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"`, `"items":[{"metadata":{"name":"`},
			[]string{"(" + timed + "sh /root/ask POST " + configMaps + ` '{"metadata":{"name":"x"}}'` + took + ") > /root/post & kubectl run lost --image=nginx --overrides='{\"spec\":{\"serviceAccountName\":\"nobody\"}}' > /root/pod 2>&1 & " + timed + "kubectl get cm -n shop cart-settings" + took,
				"Error from server (Timeout): the server was unable to return a response in the time allotted, but may still be processing the request (get configmaps cart-settings)", "took 60"},
			[]string{"cat /root/pod", "Timeout", "!not found"}, // nobody knows whether there is such an account
			[]string{"cat /root/post", "Timeout: request did not complete within requested timeout - context deadline exceeded", "took 34"},
			[]string{"sleep 20; mv /root/etcd.yaml /etc/kubernetes/manifests; sleep 60; kubectl get nodes", "Ready"},
			[]string{"crictl ps -a --name kube-apiserver", "Exited"},
		)
	})
}

// TestKubeOnEmptyEtcd: the admin's binding was in the data; what every cluster has is made anew.
func TestKubeOnEmptyEtcd(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"mv /etc/kubernetes/manifests/*.yaml /root; sleep 35; mv /var/lib/etcd /var/lib/etcd.old; mv /root/*.yaml /etc/kubernetes/manifests; sleep 40; kubectl get nodes",
				`Error from server (Forbidden): nodes is forbidden: User "kubernetes-admin" cannot list resource "nodes" in API group "" at the cluster scope`},
			[]string{"kubectl --kubeconfig=/etc/kubernetes/super-admin.conf get ns -o name", "namespace/default\nnamespace/kube-node-lease\nnamespace/kube-public\nnamespace/kube-system"},
			[]string{"kubectl --kubeconfig=/etc/kubernetes/super-admin.conf get svc -A -o jsonpath='{.items[*].spec.clusterIP}'", "10.96.0.1"},
			[]string{"kubectl --kubeconfig=/etc/kubernetes/super-admin.conf get clusterrolebindings -o name | wc -l", "49"},
			[]string{"kubectl get --raw /readyz", "ok"},
		)
	})
}
