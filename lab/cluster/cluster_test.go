package cluster

import (
	"testing"
	"time"

	"quorumlab/internal/test/simtest"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/recording"
)

// ask makes a request as the cluster's admin, from its first control plane.
func (s *story) ask(method, path, body string) object.Object {
	s.t.Helper()
	c := s.kube.Node(s.config.FirstControlPlane())
	var o object.Object
	var err error
	answered := simtest.Await(s, time.Minute, func() {
		conn, dialErr := c.Dial(s.t.Context(), "/etc/kubernetes/super-admin.conf")
		if err = dialErr; err != nil {
			return
		}
		defer conn.Close()
		var a *rest.Answer
		request := &rest.Request{Method: method, Path: path, Type: "application/json", Body: []byte(body)}
		if a, err = conn.Ask(s.t.Context(), request); err == nil {
			o, err = a.Object()
		}
	})
	if !answered {
		s.t.Fatalf("no response to %s %s within a minute", method, path)
	}
	if err != nil {
		s.t.Errorf("%s %s: %v", method, path, err)
	}
	return o
}

const deploymentBody = `{"kind":"Deployment","apiVersion":"apps/v1","metadata":{"name":"a","namespace":"default"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"a"}},"template":{"metadata":{"labels":{"app":"a"}},"spec":{"containers":[{"name":"nginx","image":"nginx:1"}]}}}}`

// TestControllers follows what becomes of a deployment and of a namespace.
func TestControllers(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		prints := func(want string, command string) {
			t.Helper()
			if got := s.on("controlplane", command); got != want {
				t.Errorf("%s\ngot  %q\nwant %q", command, got, want)
			}
		}
		const sets = "kubectl get rs --no-headers -o custom-columns=N:.metadata.name,R:.status.readyReplicas"
		s.ask("POST", "/apis/apps/v1/namespaces/default/deployments", deploymentBody)
		s.ticks(4 * time.Second)
		prints("a-74d69dcb55   2\n", sets)
		prints("2\n", "kubectl get pods -l app=a -o wide | grep -c Running.*10.244.1")
		d := s.ask("GET", "/apis/apps/v1/namespaces/default/deployments/a", "")
		d.Items("spec", "template", "spec", "containers")[0]["image"] = "nginx:1.29"
		s.ask("PUT", "/apis/apps/v1/namespaces/default/deployments/a", string(d.Encode()))
		s.ticks(8 * time.Second)
		prints("a-74d69dcb55   <none>\na-7dcf47b468   2\n", sets)
		prints("5\n", "kubectl get events | grep -c ScalingReplicaSet")
		s.ask("POST", "/api/v1/namespaces", `{"kind":"Namespace","apiVersion":"v1","metadata":{"name":"trial"}}`)
		s.ticks(time.Second)
		prints("configmap/kube-root-ca.crt\nserviceaccount/default\n", "kubectl get cm,sa -n trial -o name")
		s.ask("DELETE", "/api/v1/namespaces/trial", "")
		s.ask("DELETE", "/apis/apps/v1/namespaces/default/deployments/a", "")
		s.ticks(31 * time.Second)
		prints("", "kubectl get ns,rs,pods -o name | grep -e trial -e a-7 -e a-6 || true")
	})
}

// TestConditionsOfACluster: what exercises can ask of objects and of API servers.
func TestConditionsOfACluster(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{`lab until 'api and object("nodes", "node01").state == "Ready"'`, "an API server is responding"},
			[]string{`kubectl create deployment web --image=nginx --replicas=2; lab until 'object("deployments", "default/web").ready == 2'`, "default/web has 2 of 2 ready"},
			[]string{`lab until 'len([p for p in pods("default/web") if p.node == "node01" and p.state == "Running"]) == 2'`, "are Running"},
			[]string{`kubectl cordon node01; lab until 'object("nodes", "node01").state == "Ready,SchedulingDisabled"'`, "node01 is Ready,SchedulingDisabled"},
			[]string{`kubectl delete deployment web; lab until 'not pods("default/web")'`, "there is no Pod with the prefix"},
			[]string{`mv /etc/kubernetes/manifests/etcd.yaml /root; lab until 'not api'`, "no API server is responding"},
			[]string{`mv /root/etcd.yaml /etc/kubernetes/manifests; lab until 'api and api_down > 1'`, "an API server is responding"},
			[]string{`lab until 'object("leases", "kube-system/kube-scheduler").there'`, "holds the lease"},
		)
	})
}
