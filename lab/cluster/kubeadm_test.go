package cluster

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/simtest"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/machine/systemd"
	"quorumlab/lab/recording"
)

// on types a script on a machine as root and gives everything that it prints.
func (s *story) on(host, script string) (output string) {
	var b strings.Builder
	var code int
	run := func() { code = s.shell.Run(s.t.Context(), script, shell.Stdio{Out: &b, Err: &b, Host: host}) }
	if !simtest.Await(s, 10*time.Minute, run) {
		s.t.Fatalf("still running after ten minutes: %s", script)
	}
	if code != 0 {
		fmt.Fprintf(&b, "(exit %d)\n", code)
	}
	return b.String()
}

// secured is what one has to tell etcdctl on a machine of kubeadm.
const secured = "--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key"

const manifestFile = "/etc/kubernetes/manifests/etcd.yaml"

// expects types scripts on a machine and wants words in what each of them prints; those
// behind "!" must not be there.
func (s *story) expects(host string, all ...[]string) {
	s.t.Helper()
	for _, one := range all {
		got := s.on(host, strings.ReplaceAll(one[0], "FLAGS", secured))
		for _, want := range one[1:] {
			word, not := strings.CutPrefix(want, "!")
			if strings.Contains(got, word) == not {
				s.t.Errorf("%s: %s\nexpected %q in:\n%s", host, one[0], want, got)
			}
		}
	}
}

// TestRestoreByHostPath is what guides to the exam lead to.
func TestRestoreByHostPath(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"env | grep ETCDCTL; whoami; pwd", "root\n/root\n", "!ENDPOINTS"},
			[]string{"etcdctl FLAGS put exam passed", "OK"},
			[]string{"ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 FLAGS snapshot save /opt/backup/etcd.db", "Snapshot saved at /opt/backup/etcd.db", "!unrecognized"},
			[]string{"etcdctl FLAGS del exam", "1"},
			[]string{"ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 FLAGS --data-dir=/var/lib/etcd-backup snapshot restore /opt/backup/etcd.db", "Deprecated: Use `etcdutl snapshot restore` instead.", "restored snapshot"},
			[]string{"printf '%%s#path: /var/lib/etcd$#path: /var/lib/etcd-backup#\\nwq\\n' | vi " + manifestFile, "written"},
			[]string{"sleep 10; crictl ps --name etcd", "Running"},
			[]string{"etcdctl FLAGS get exam", "passed"},
			[]string{"etcdutl snapshot restore /opt/backup/etcd.db --data-dir /tmp/a --wal-dir /tmp/wal 2> /dev/null; ls /tmp/wal", "0000000000000000-0000000000000000.wal"},
			[]string{"tail -n 1 /var/log/pods/kube-system_etcd-controlplane_*/etcd/0.log", `stderr F {"level":"info"`},
		)
	})
}

// TestManifestTrouble: mistakes in the folder of manifests do what they do on a real node.
func TestManifestTrouble(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"etcdctl FLAGS put a 1; cp " + manifestFile + " /root/good.yaml", "OK"},
			// A tab is no YAML. The member runs until the kubelet reads the whole folder again.
			[]string{"sed -i 's/^    - etcd$/\\t- etcd/' " + manifestFile + "; sleep 2; crictl ps --name etcd", "Running"},
			[]string{"journalctl -u kubelet -o cat -n 1", "Could not process manifest file", "couldn't parse as pod(yaml: line 14: found character that cannot start any token)"},
			[]string{"sleep 25; crictl ps --name etcd", "!Running"},
			[]string{"cp /root/good.yaml " + manifestFile + "; sleep 10; etcdctl FLAGS get a", "a\n1\n"},
			// The flag alone points into the container: healthy, and empty.
			[]string{"sed -i 's#--data-dir=/var/lib/etcd#--data-dir=/var/lib/restored#' " + manifestFile + "; sleep 10; etcdctl FLAGS endpoint health; etcdctl FLAGS get a --count-only -w fields", "is healthy", `"Count" : 0`},
			[]string{"ls /var/lib", "!restored"},
			[]string{"cp /root/good.yaml " + manifestFile + "; sleep 10; etcdctl FLAGS get a", "a\n1\n"},
			// A backup beside the manifest takes its place when that changes.
			[]string{"cp " + manifestFile + " " + manifestFile + ".bak; sleep 3; sed -i 's#path: /var/lib/etcd$#path: /var/lib/other#' " + manifestFile + "; sleep 10; ls /var/lib", "!other"},
			[]string{"mv " + manifestFile + ".bak /root; sleep 10; ls /var/lib", "other"},
			// Wrong flags crash it, ever more seldom.
			[]string{"sed -i 's#--name=#--nmae=#' " + manifestFile + "; sleep 8; crictl ps -a --name etcd; crictl logs $(crictl ps -a -q --name etcd | head -1)", "Exited", "flag provided but not defined: -nmae"},
			[]string{"sleep 60; journalctl -u kubelet -o cat | grep -o 'back-off [0-9]*s' | tail -1", "back-off 40s"},
		)
	})
}

// TestQuorumOfStackedControlPlanes: with the second machine that loses its power, the third
// one's API server goes, too, and comes back with a quorum.
func TestQuorumOfStackedControlPlanes(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Stacked}, func(s *story) {
		s.expects("controlplane-1",
			[]string{"ssh controlplane-2 poweroff; sleep 60; crictl ps", "kube-apiserver", "0                   ", "!Exited"},
			[]string{"curl -sk https://lb:6443/readyz; curl -s --cacert /etc/kubernetes/pki/ca.crt https://lb:6443/version; ssh lb systemctl is-active haproxy", "ok", "v1.35.12", "active"},
			[]string{"ssh controlplane-2 date", "ssh: connect to host controlplane-2 port 22: Connection timed out", "(exit 255)"},
			[]string{"ssh controlplane-3 poweroff; sleep 130; crictl ps -a", "Exited              kube-apiserver"},
			[]string{"lab start controlplane-3; sleep 90; etcdctl FLAGS put a 1; kubectl get nodes", "OK", "controlplane-2   NotReady"},
			[]string{"lab status", "controlplane-2 is down: no power"},
			[]string{"lab start controlplane-2; sleep 5; lab status", "!down"},
			[]string{"lab until m2.up", "controlplane-2 is up"}, // by its number, whatever it is called
		)
	})
}

// TestServicesOfMachines: members that are services start at boot if they are enabled, and
// not on a directory that is somebody else's.
func TestServicesOfMachines(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
		s.expects("controlplane-1",
			[]string{"grep etcd-servers /etc/kubernetes/manifests/kube-apiserver.yaml", "https://10.0.0.11:2379,https://10.0.0.12:2379,https://10.0.0.13:2379"},
			[]string{"ssh etcd-2 systemctl status etcd", "active (running)", "Main PID: 702 (etcd)", "ready to serve client requests"},
			[]string{"ssh etcd-2 'systemctl disable etcd; reboot'; sleep 20; ssh etcd-2 systemctl is-active etcd", "Removed", "inactive", "(exit 3)"},
			[]string{"ssh etcd-2 systemctl enable --now etcd; ssh etcd-2 systemctl is-active etcd", "Created symlink", "active"},
			[]string{"ssh etcd-2 pkill -9 etcd; sleep 1; ssh etcd-2 systemctl is-active etcd", "activating"},
			[]string{"sleep 6; ssh etcd-2 systemctl is-active etcd", "active"},
			[]string{"ssh etcd-2 'systemctl stop etcd; chown -R root:root /var/lib/etcd; systemctl start etcd'", "Job for etcd.service failed"},
			[]string{"ssh etcd-2 journalctl -u etcd -o cat", "open /var/lib/etcd/.touch: permission denied"},
			[]string{"ssh etcd-2 'chown -R etcd: /var/lib/etcd; systemctl restart etcd; systemctl is-active etcd'", "active\n", "!failed"},
			[]string{"ping -c 2 etcd-3; ping -c 1 etcd-9; ip -br addr; hostnamectl", "2 received, 0% packet loss", "etcd-9: Name or service not known", "10.0.0.21/24", "hostname: controlplane-1"},
			[]string{"lab power etcd-3 off; ping -c 1 etcd-3; lab power etcd-3 on", "0 received, 100% packet loss"},
			[]string{"ssh etcd-2 systemctl edit etcd; ssh etcd-2 systemctl show etcd -p LimitNOFILE", "/etc/systemd/system/etcd.service.d/override.conf", "LimitNOFILE=65536"},
			[]string{"docker ps; cat /etc/kubernetes/nothing", "Try instead: crictl ps -a", "!has no kubelet"},
			[]string{"printf 'a\\nb\\n' | xargs -i echo '<{}>'", "<a>\n<b>\n"},
			[]string{"scp -r etcd-2:/etc/etcd /tmp/copy && cat /tmp/copy/etcd.env", "ETCD_NAME=etcd-2"},
		)
	})
}

func TestCompletionOnMachines(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		for typed, want := range map[string]string{"systemctl st": "start status stop", "systemctl start ku": "kubelet", "ssh no": "node01", "crictl lo": "logs", "k get no": "nodes", "kubectl roll": "rollout", "kubectl describe node node": "node01", "kubectl -n kube-system logs etcd": "etcd-controlplane", "kubeadm upgrade pl": "plan", "cat /etc/kubernetes/manifests/et": "/etc/kubernetes/manifests/etcd.yaml"} {
			_, got, err := s.shell.Complete(1, typed, len(typed))
			if err != nil || strings.Join(got, " ") != want {
				t.Errorf("%q: %q, %v; expected %q", typed, got, err, want)
			}
		}
	})
}

// Tab behind any command, and behind the words that it offers, ends no world.
func TestTabIsSafe(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		tab := func(typed string) []string {
			_, offers, err := s.shell.Complete(1, typed, len(typed))
			if err != nil {
				t.Errorf("%q: %v", typed, err)
			}
			return offers
		}
		for letter := 'a'; letter <= 'z'; letter++ {
			for _, name := range tab(string(letter)) {
				tab(name + " -")
				tab(name + " x y ")
				for _, word := range tab(name + " ") {
					tab(name + " " + word + " --")
					tab(name + " " + word + " ")
				}
			}
		}
	})
}

// TestCertificatesOfKubeadm run out: what is connected stays so, and who comes then is
// refused until they are renewed.
func TestCertificatesOfKubeadm(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"kubeadm certs check-expiration", "etcd-server                Dec 31, 2000 00:00 UTC   364d            etcd-ca                 no", "etcd-ca                 Dec 29, 2009 00:00 UTC   9y "},
			[]string{"printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: 1m0s\n' > /root/short.yaml; kubeadm certs renew etcd-server --config /root/short.yaml; sleep 63", "certificate for serving etcd renewed"},
			[]string{"kubeadm certs check-expiration | grep etcd-server", "<invalid>"},
			[]string{"crictl ps --name kube-apiserver; curl -sk https://localhost:6443/readyz", "Running", "\nok"},
			[]string{"pkill etcd; sleep 5; etcdctl FLAGS endpoint health", "is unhealthy"},
			[]string{"sleep 180; crictl ps -a --name kube-apiserver; crictl logs $(crictl ps -aq --name kube-apiserver | head -1)", "Exited", "certificate has expired or is not yet valid", "context deadline exceeded"},
			[]string{"kubeadm certs renew all", "Done renewing certificates"},
			[]string{"etcdctl FLAGS endpoint health; lab until --timeout 5m 'process(\"controlplane\", \"kube-apiserver\").up'; sleep 5; crictl ps --name kube-apiserver", "is healthy", "Running"},
			[]string{"kubeadm certs renew kubelet.conf", `unknown command "kubelet.conf" for "kubeadm certs renew"`, "(exit 1)"},
		)
	})
}

// TestMachinesAreToldOf: what runs where can be seen, and asked of conditions.
func TestMachinesAreToldOf(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
		s.expects("controlplane-1",
			[]string{`lab until 'process("etcd-2", "etcd").up and not machine("node02").on'`, "after 0s"},
			[]string{`lab until --timeout 1s 'process("controlplane-2", "etcd").up or machine("etcd-9").on'`, "etcd has not run on controlplane-2; there is no machine etcd-9"},
			[]string{`lab power controlplane-2 node02 off`, "controlplane-2 is off\nlab power: there is no machine node02; the machines are etcd-1, etcd-2"},
			[]string{`lab until 'not process("controlplane-2", "kubelet").up'; ssh controlplane-2 date`, "after 0s", "timed out"},
			[]string{`lab power controlplane-2 on; lab until 'process("controlplane-2", "kube-apiserver").up'`, "after 1s"},
			[]string{`ssh etcd-2 reboot; lab until 'machine("etcd-2").boots == 1 and process("etcd-2", "etcd").starts == 1'`, "after 1"},
			[]string{`lab until 'm2.data_dir == "/var/lib/etcd"'`, "after 0s"},
			[]string{`ssh etcd-3 pkill -9 etcd; lab until --timeout 1s 'process("etcd-3", "etcd").up'`, "etcd on etcd-3 exited with code 137"},
		)
	})
}

// What is named in --skip-phases is not done, and a name that is none is refused.
func TestPhasesAreSkipped(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"kubeadm reset -f --skip-phases=cleanup", "invalid phase name: cleanup", "(exit 1)"},
			[]string{"kubeadm reset -f --skip-phases=remove-etcd-member,cleanup-node; ls /etc/kubernetes/manifests", "etcd.yaml", "!Deleting"},
			[]string{"kubeadm reset -f >/dev/null; rm -r /root/.kube; kubeadm init --skip-phases=addon/kube-proxy,mark-control-plane | grep 'Applied essential'", "CoreDNS", "!kube-proxy"},
			[]string{"kubectl --kubeconfig /etc/kubernetes/admin.conf get daemonsets,deployments -A; kubectl --kubeconfig /etc/kubernetes/admin.conf describe node controlplane", "coredns", "!kube-proxy", "!node-role.kubernetes.io/control-plane:NoSchedule"},
			[]string{"kubeadm join 10.0.0.11:6443 --skip-phases=x --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification", "invalid phase name: x"},
			[]string{"kubeadm join 10.0.0.11:6443 --skip-phases=control-plane-join/etcd --dry-run --token abcdef.0123456789abcdef " +
				"--discovery-token-unsafe-skip-ca-verification", "Would run the phase etcd-join", "!control-plane-join/etcd", "!(exit"},
		)
	})
}

// A shell that ssh has opened ends with the machine, and what was typed for it is not done elsewhere.
func TestShellsEndWithTheirMachine(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		type typed struct{ line, prints string }
		for _, one := range []typed{
			{"ssh node01", ""},
			{"poweroff", "lab: " + systemd.AbruptShutdown + "\nConnection to node01 closed by remote host.\nConnection to node01 closed.\n"},
			{"hostname; echo $?", "controlplane\n0\n"},
			{"lab power node01 on; sleep 20", "node01 is on\n"}, {"ssh node01", ""}, {"hostname", "node01\n"},
		} {
			if got := s.session(one.line); got != one.prints {
				t.Errorf("%s prints\n%s\nwant\n%s", one.line, got, one.prints)
			}
		}
		_, _ = s.runQuietly("lab power node01 off; lab power node01 on; sleep 20")
		if got := s.session("rm -rf /etc/kubernetes"); !strings.HasPrefix(got, "Connection to node01 closed") {
			t.Errorf("a machine that was off and on again kept the shell: %s", got)
		}
		if got := s.session("ls -d /etc/kubernetes"); got != "/etc/kubernetes\n" {
			t.Errorf("what was typed for node01 was done on controlplane: %s", got)
		}
	})
}

// session types a line at the first terminal and gives what it prints.
func (s *story) session(line string) (output string) {
	s.t.Helper()
	from := len(s.events)
	if err := s.shell.Line(1, line); err != nil {
		s.t.Fatal(err)
	}
	s.until(line, func() bool {
		return slices.ContainsFunc(s.events[from:], func(e event.Event) bool { return e.Type == event.Prompt && e.Session == 1 })
	})
	for _, e := range s.events[from:] {
		if e.Type == event.Output && e.Session == 1 {
			output += e.Text
		}
	}
	return output
}
