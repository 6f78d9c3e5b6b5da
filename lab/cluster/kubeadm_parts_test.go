package cluster

import (
	"os"
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

// What kubeadm makes for people works with the cluster: kubeconfigs, requests that an authority
// signs, and an authority that somebody brought.
func TestKubeadmMakesWhatWorks(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"kubeadm kubeconfig user --client-name=alice --org=dev,ops --validity-period=24h > /root/alice.conf; kubectl --kubeconfig /root/alice.conf auth whoami", "alice", "[dev ops system:authenticated]"},
			[]string{"kubeadm certs check-expiration --cert-dir /nosuch", "couldn't load the certificate file /nosuch/ca.crt", "(exit 1)"},
			[]string{"kubeadm certs check-expiration -o json | jq -r '.certificates[] | select(.residualTime < 99999999) | .name'", "etcd-server\n", "!Reading"},
			// upgrade diff needs the API server, which a running kubelet would restart after the edit.
			[]string{"systemctl stop kubelet", "!(exit"},
			[]string{"sed -i 's/cpu: 250m/cpu: 300m/' /etc/kubernetes/manifests/kube-apiserver.yaml; kubeadm upgrade diff; ls /tmp", "+++ new manifest\n@@", "-        cpu: 300m\n+        cpu: 250m\n", "!kube-scheduler", "!new-manifest"},
			[]string{"kubeadm upgrade diff v1.36.0 | grep image:", "+    image: registry.k8s.io/kube-scheduler:v1.36.0"},
			[]string{"kubeadm reset -f >/dev/null 2>&1; mkdir -p /etc/kubernetes/pki; cd /etc/kubernetes/pki; openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -days 999 -subj /CN=ours; kubeadm init --apiserver-cert-extra-sans=lb.example.com", "Using existing ca certificate authority", "lb.example.com", "initialized successfully"},
			[]string{"openssl x509 -noout -issuer -in /etc/kubernetes/pki/apiserver.crt; kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes", "CN = ours", "controlplane"},
		)
	})
}

// --dry-run changes nothing, and what is done twice is there once.
func TestKubeadmPartsAlone(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"rm /etc/kubernetes/manifests/kube-scheduler.yaml; kubeadm init phase control-plane scheduler --dry-run; ls /etc/kubernetes/manifests", "Would run the phase control-plane/scheduler", "!kube-scheduler.yaml"},
			[]string{"kubeadm init phase kubeconfig all --kubeconfig-dir /tmp/x | tail -1; ls /tmp/x", "Writing \"scheduler.conf\"", "super-admin.conf"},
			[]string{"rm /var/lib/kubelet/config.yaml; kubeadm upgrade node --dry-run; ls /var/lib/kubelet", "Would upgrade", "!config.yaml"},
			[]string{"kubeadm token create abcdef.0123456789abcdef --dry-run >/dev/null; kubeadm token list", "!abcdef"},
			[]string{"kubeadm token create abcdef.0123456789abcdef; kubeadm token delete abcdef --dry-run; kubeadm token list", "Would perform action DELETE", "abcdef.0123456789abcdef   23h"},
			[]string{"kubeadm join phase control-plane-join all --control-plane; kubectl get node controlplane -o jsonpath='{.spec.taints[*].key}'", "Marking the node", "!control-plane node-role"},
			[]string{"kubeadm init phase addon coredns", "Applied essential addon: CoreDNS"},
			[]string{"ssh node01 kubeadm reset phase cleanup-node; kubectl delete node node01; ssh node01 ls /etc/kubernetes/pki", "Stopping the kubelet", "!ca.crt"},
			[]string{"cp /etc/kubernetes/admin.conf /root/found.conf; scp /root/found.conf node01:/root/; ssh node01 kubeadm join --discovery-file /root/found.conf; sleep 5; kubectl get nodes", "This node has joined", "node01"},
		)
	})
}

// Every phase in the real kubeadm's help is one of the lab's, and every flag without an effect says so.
func TestKubeadmKnowsEveryPhase(t *testing.T) {
	help, err := os.ReadFile("../kube/kubeadm/help.txt")
	if err != nil {
		t.Fatal(err)
	}
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"kubeadm config images pull --cri-socket unix:///run/crio.sock -v 5", "does not simulate --cri-socket", "does not simulate --v"},
			[]string{"kubeadm init phase certs ca --token x", "unknown flag: --token"},
		)
		for _, page := range strings.Split(string(help), "==> ")[1:] {
			command, _, _ := strings.Cut(page, "\n")
			if !strings.Contains(command, " phase ") || !strings.Contains(page, " --dry-run ") {
				continue
			}
			if strings.Contains(page, "--discovery-file") {
				command += " --discovery-file /etc/kubernetes/admin.conf"
			} else if strings.Contains(command, "upgrade apply") {
				command += " v1.35.12"
			}
			s.expects("controlplane", []string{command + " --dry-run", "!(exit"})
		}
	})
}

func TestAdviceOnAMachineNamesNoMemberOfAnotherTopology(t *testing.T) {
	table, err := os.ReadFile("../machine/shell/elsewhere.txt")
	if err != nil {
		t.Fatal(err)
	}
	for topology, host := range map[string]string{recording.Bare: "server-1", recording.Kubeadm: "node01"} {
		tellOf(t, recording.World{Topology: topology}, func(s *story) {
			for line := range strings.Lines(string(table)) {
				names, _, _ := strings.Cut(line, "|")
				s.expects(host, []string{"for c in " + names + "; do command -v $c > /dev/null || $c; done", "!m1", "!certs/"})
			}
		})
	}
}
