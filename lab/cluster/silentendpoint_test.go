package cluster

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// With kube-apiserver's keep-alive settings, the client of etcd 3.6.16 loses one write, after 10.5 s, when a firewall
// closes one of three members' client ports. Later writes go to the other members.
func TestAPIServerGivesUpASilentEndpoint(t *testing.T) {
	for fault, test := range map[string]struct{ earlier, reason string }{
		"lab firewall etcd-2 2379 drop": {"ssh etcd-1 systemctl stop etcd; sleep 5", "timed out"},
		"lab power etcd-3 off":          {"true", "timed out"},

		"ssh etcd-1 iptables -A INPUT -p tcp --dport 2379 -j REJECT": {"true", "refused"},
	} {
		t.Run(fault, func(t *testing.T) {
			tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
				s.until("the prompt", func() bool { return s.seen(event.Prompt) })
				s.session(test.earlier)
				began := s.micros()
				output := s.session(fault + "; sleep 5; " + createOnEachMember("a", "50s"))
				want := regexp.MustCompile(`reading from server: read tcp \S+->\S+:2379: read: connection ` + test.reason)
				if !want.MatchString(output) {
					s.t.Errorf("want %s in:\n%s", want, output)
				}
				took := time.Duration(s.micros()-began) * time.Microsecond
				if took < 10*time.Second || took > 17*time.Second {
					s.t.Errorf("the stalled write ended %v after the fault", took)
				}
				got := textOf(s.explanation("command", 0))
				if strings.Count(got, "has lost its connection to") != 1 || !strings.Contains(got, fault) {
					s.t.Errorf("the explanation is:\n%s", got)
				}
				if got := s.session(createOnEachMember("b", "5s")); strings.Contains(got, "error") {
					s.t.Errorf("later writes:\n%s", got)
				}
			})
		})
	}
}

// The errors are those of etcd 3.6.16's client, whose write was also stored when only the replies were dropped.
func TestAWriteOnALostConnection(t *testing.T) {
	const block = "ssh etcd-1 iptables -I INPUT -p tcp --dport 2379 -j "
	for fault, reason := range map[string]string{
		// The write stalls first, so that the control plane's own traffic cannot end the connection before it.
		block + "DROP; (sleep 5; " + block + "REJECT --reject-with tcp-reset) & ": "reset by peer",
		"ssh etcd-1 iptables -A OUTPUT -p tcp --sport 2379 -j DROP; ":             "timed out",
	} {
		tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
			s.until("the prompt", func() bool { return s.seen(event.Prompt) })
			got := s.session(fault + createOnEachMember("a", "50s"))
			if !strings.Contains(got, ":2379: read: connection "+reason) {
				s.t.Errorf("after %s:\n%s", fault, got)
			}
			sentences := s.explanation("command", 0)
			if got := textOf(sentences); !strings.Contains(got, "may have been committed") {
				s.t.Errorf("the explanation is:\n%s", got)
			}
			if got := fmt.Sprint(sentences); !strings.Contains(got, "/lessons/ports/#client-and-peer-ports") {
				s.t.Errorf("no link to the client port in %s", got)
			}
		})
	}
}

// A follower forwards a write to the lost leader, and answers that it timed out. No connection stalled that request.
func TestWhyBlamesNoConnectionForAnAnswerFromEtcd(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
		s.until("the prompt", func() bool { return s.seen(event.Prompt) })
		var leader string
		for _, e := range s.events {
			if e.Type == event.Role && e.Role == "leader" {
				leader = e.Member
			}
		}
		s.session(fmt.Sprintf("lab power %s off; for i in $(seq 6); do kubectl create cm a$i & done; sleep 9", leader))
		var all []event.Event
		for _, e := range s.events {
			if e.Type == event.Why && e.Verb == "command" {
				all = append(all, e)
			}
		}
		if got := textOf(all); !strings.Contains(got, "The leader changed") || strings.Contains(got, "gets no answer") {
			s.t.Errorf("the explanations are:\n%s", got)
		}
	})
}
