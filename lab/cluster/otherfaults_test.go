package cluster

import (
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

// expectListed applies each fault, finds it in `lab status`, and repairs it.
func (s *story) expectListed(cases ...[3]string) {
	s.t.Helper()
	s.expectFaults("no faults")
	for _, c := range cases {
		fault, want, repair := c[0], c[1], c[2]
		if got := s.types(fault, "lab status"); !strings.Contains(got, want) || strings.Contains(got, "no faults") {
			s.t.Errorf("after %s, lab status lacks %q:\n%s", fault, want, got)
		}
		s.types(repair)
		s.expectFaults("no faults")
	}
}

func TestStatusListsFaultsOfMembers(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.expectListed(
			[3]string{"lab latency 40ms", "links: 40ms one way, instead of 5ms", "lab latency 5ms"},
			[3]string{"lab timeouts m2 3s", "election timeout of m2: 3s, instead of 1s", "lab timeouts default"},
			[3]string{"lab drop request workstation m1", "next request from workstation to m1: will be dropped",
				"ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl get a"},
			[3]string{"etcdctl put a x; sleep 1; lab disk m2 bitrot a", `database of m2: a value of the key "a" is damaged`,
				"etcdctl put a z; etcdctl compact 3; sleep 1"},
		)
	})
}

func TestStatusListsFaultsOfMachines(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.types("iptables -A INPUT -p tcp --dport 80 -j ACCEPT")
		s.expectListed(
			[3]string{`ssh node01 'date -s "+2 years"'`, "clock of node01: 731 days ahead", "ssh node01 timedatectl set-ntp true; sleep 1"},
			[3]string{"iptables -A INPUT -p tcp --dport 81 -j DROP", "network of controlplane: the iptables rule", "iptables -D INPUT 2"},
			[3]string{"tc qdisc add dev eth0 root netem delay 9ms", "network of controlplane: a `tc` rule", "tc qdisc del dev eth0 root"},
			[3]string{"ssh node01 systemctl stop kubelet", "kubelet on node01: not running", "ssh node01 systemctl start kubelet"},
			[3]string{"lab power node01 off", "machine node01: no power", "lab power node01 on; sleep 30"},
		)
	})
}

func TestRemovalReportsWhatItKept(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"mkdir /var/log/a; echo kept > /var/log/a/b; rm -rf /var/log; cat /var/log/a/b", "cannot remove '/var/log/containers'", "kept"},
			[]string{"lab disk controlplane mount; mkdir /var/lib/z; cd /var; rm -rf lib; ls lib", "cannot remove 'lib/etcd': Device", "!z"},
		)
	})
}

func TestAcceptingInboundDoesNotOpenBothDirections(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.expectListed([3]string{"lab firewall m2 2380 drop --inbound", "(inbound only)", "lab firewall m2 2380 accept --inbound"})
		got := s.types("lab firewall m2 2380 drop", "lab firewall all 2380 accept --inbound; lab status")
		if !strings.Contains(got, "omit --inbound") || !strings.Contains(got, "firewall of m2: port 2380 is dropped") {
			t.Errorf("the rule was not kept:\n%s", got)
		}
	})
}
