package grader

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/lab/event"
)

// story feeds a log one event per second. The incident affects etcd-1.
type story struct {
	*debriefLog
	now int64
}

var (
	ok       = event.Event{Type: event.Workload, OK: true}
	failed   = event.Event{Type: event.Workload, Error: "refused"}
	fault    = event.Event{Type: event.Incident, What: "fault", Text: "It broke"}
	paged    = event.Event{Type: event.Incident, What: "paged", Text: "Alert."}
	working  = debriefCluster{Redundant: true}
	noQuorum = debriefCluster{QuorumLost: true}
)

func newStory(events ...event.Event) *story {
	s := &story{debriefLog: newDebriefLog([]string{"etcd-1", "etcd-2", "etcd-3"}, []string{"etcd-1"})}
	s.next(events...)
	return s
}

func (s *story) next(events ...event.Event) {
	for _, e := range events {
		s.now += 1_000_000
		e.T = s.now
		s.Observe(&e)
	}
}

func (s *story) run(text string) {
	s.next(event.Event{Type: event.Command, Session: 1, Text: text}, event.Event{Type: event.Exit, Session: 1})
}

// change runs a command that changes etcd on a machine.
func (s *story) change(text, member string, what event.Changed) {
	s.run(text)
	s.Observe(&event.Event{T: s.now, Type: event.Change, Session: 1, Text: text, Member: member, What: string(what), Key: "etcd"})
}

// blame is an explanation whose only cause is a command that has just run.
func (s *story) blame(command string) event.Event {
	return event.Event{Type: event.Why, Verb: "outage", N: 1, State: "cause", Value: command, At: s.now, Text: "You ran it."}
}

func (s *story) findings(o debriefOutcome, kinds ...string) string {
	var text strings.Builder
	for _, f := range s.Findings(o) {
		if kinds == nil || strings.Contains(strings.Join(kinds, " "), f.Kind) {
			fmt.Fprintf(&text, "%d %s: %s\n", f.At/1_000_000, f.Kind, f.Text)
		}
	}
	return text.String()
}

func TestFindings(t *testing.T) {
	warning := func(text string) event.Event {
		return event.Event{Type: event.Log, Member: "etcd-1", State: "warn", Text: `{"msg":"` + text + `"}`}
	}
	distraction := event.Event{Type: event.Incident, What: "distraction", Text: "Harmless"}
	s := newStory(distraction, warning("old"), ok, fault, failed, warning("lost TCP connection"), warning("new"), paged)
	s.change("systemctl restart etcd", "etcd-1", event.ChangedStop)
	s.next(s.blame("systemctl restart etcd"), failed, ok, ok, ok) // requests were already failing
	s.Refuse(s.now, "an alarm is active")
	s.run("iptables -A INPUT -j DROP")
	cause := s.blame("iptables -A INPUT -j DROP")
	s.next(failed, cause, failed, ok, ok, ok)
	s.next(failed, event.Event{Type: event.Workload, OK: true, Keys: 4}) // an outage without a known cause
	s.Refuse(s.now, "a member is still starting")

	got := s.findings(debriefOutcome{Diagnosis: "Named.", RecoveredMicros: s.now + 3_000_000, EndMicros: s.now + 10_000_000})
	const want = `4 cause: It broke.
5 failed: 5 of 12 requests failed, and the workload could not write for a total of 14 s.
7 evidence: etcd on etcd-1 logged "new".
8 paged: You were paged 4 s after the fault. Alert.
15 refused: The incident was not resolved yet: an alarm is active.
17 outage: 2 requests failed within 2 s. You ran it.
25 lost: The cluster lost 4 acknowledged writes.
28 recovery: The cluster was healthy and the cause was gone 20 s after the page. Requests were succeeding again after 17 s.
35 diagnosis: Named.
1 distraction: Harmless.
`
	if got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}

func TestUnresolvedIncidentHasNoRecovery(t *testing.T) {
	got := newStory(fault, paged).findings(debriefOutcome{Problem: "no leader", EndMicros: 5e6}, "recovery", "unrepaired")
	if want := "5 unrepaired: The incident ended unresolved, 3 s after the page: no leader.\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSafety(t *testing.T) {
	for name, test := range map[string]struct {
		first   debriefCluster
		act     func(s *story)
		penalty int
		want    string
	}{
		"losing the quorum": {working, func(s *story) {
			s.change("ssh etcd-2 systemctl stop \x1betcd", "etcd-2", event.ChangedStop)
			s.Update(s.now, noQuorum)
		}, 2, `"ssh etcd-2 systemctl stop etcd", you took the quorum`},
		"losing it with a member behind a firewall": {working, func(s *story) {
			s.change("ssh etcd-2 systemctl stop etcd", "etcd-2", event.ChangedStop)
			s.next(event.Event{Type: event.Why, Verb: "outage", N: 1, State: "symptom", Why: "quorum-lost"})
		}, 2, "took the quorum"},
		"losing it to a firewall rule": {working, func(s *story) {
			s.change("ssh etcd-2 iptables -A INPUT -j DROP", "etcd-2", event.ChangedNetwork)
			s.next(event.Event{Type: event.Why, Verb: "outage", N: 1, State: "symptom", Why: "quorum-lost"})
		}, 2, "This cost 2 points."},
		"losing it while requests fail": {working, func(s *story) {
			s.next(failed)
			s.change("systemctl stop etcd", "etcd-2", event.ChangedStop)
			s.Update(s.now, noQuorum)
		}, 1, "took the quorum"},
		"restarting a member that has just come back": {noQuorum, func(s *story) {
			s.change("systemctl restart etcd", "etcd-1", event.ChangedStop)
			s.Update(s.now, working)
			s.Update(s.now+2_000_000, noQuorum)
		}, 0, ""},
		"losing it without a change": {working, func(s *story) {
			s.run("journalctl | grep stop")
			s.change("vi /etc/motd", "etcd-2", event.ChangedFile)
			s.change("reboot", "node01", event.ChangedPower)
			s.Update(s.now, noQuorum)
		}, 0, ""},
		"a long outage": {working, func(s *story) {
			s.change("iptables -P INPUT DROP", "etcd-2", event.ChangedNetwork)
			s.next(s.blame("iptables -P INPUT DROP"), failed)
			s.now += longOutageMicros
			s.next(failed)
		}, 2, "you interrupted requests"},
		"replacing a healthy member": {working, func(s *story) {
			s.change("etcdctl member remove 2", "etcd-2", event.ChangedRemoved)
			s.change("rm -r /var/lib/etcd", "etcd-2", event.ChangedData)
		}, 1, "you removed etcd-2"},
		"replacing the affected member": {working, func(s *story) {
			s.change("etcdctl member remove 1", "etcd-1", event.ChangedRemoved)
			s.change("rm -r /var/lib/etcd", "etcd-1", event.ChangedData)
		}, 0, ""},
		"restoring a cluster without a quorum": {noQuorum, func(s *story) {
			s.change("rm -r /var/lib/etcd", "etcd-2", event.ChangedData)
		}, 0, ""},
		"everything at once": {working, func(s *story) {
			s.change("rm -r /var/lib/etcd", "etcd-2", event.ChangedData)
			s.change("reboot", "etcd-3", event.ChangedPower)
			s.Update(s.now, noQuorum)
		}, maxPenalty, "you deleted the data of etcd-2"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(fault, ok, paged)
			s.Update(s.now, test.first)
			test.act(s)
			penalty, text := 0, ""
			for _, f := range s.Findings(debriefOutcome{}) {
				if f.Kind == "unsafe" {
					penalty, text = penalty+f.Amount, text+f.Text
				}
			}
			if penalty != test.penalty || !strings.Contains(text, test.want) {
				t.Errorf("got a penalty of %d for %q, want %d for %q", penalty, text, test.penalty, test.want)
			}
		})
	}
}

func TestTheLabsRebootIsNoEvidence(t *testing.T) {
	s := newStory(fault, paged)
	s.ExpectFailures(true)
	s.ExpectFailures(false)
	s.next(event.Event{Type: event.Log, Member: "etcd-1", State: "warn", Text: `{"msg":"restarting"}`})
	if got, want := s.findings(debriefOutcome{}, "evidence"), "2 evidence: The page was the first sign.\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
