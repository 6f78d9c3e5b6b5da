package grader

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/event"
)

// incidentRun is an incident on a healthy cluster of machines a, b and c, whose repair must survive reboots of all three.
type incidentRun struct {
	*Grader
	fakeCluster
	t        *testing.T
	now      int64
	serving  bool
	rebooted []string
	findings []string
}

func newIncidentRun(t *testing.T, rules ...Never) *incidentRun {
	machines := []string{"a", "b", "c"}
	r := &incidentRun{t: t, serving: true, fakeCluster: fakeCluster{flags: map[string]bool{"repaired": true}}}
	spec := &Spec{
		ID: "x", Title: "X", Version: Version, AnyOrder: true, Never: rules,
		Incident: &Incident{Causes: []Cause{{ID: "cause"}}, Reboot: machines},
		Steps: []Step{
			{ID: DiagnosisStep, Until: "False", Points: 1},
			{ID: RepairStep, Script: "repaired", Points: 3, HoldMicros: 10_000_000},
		},
	}
	var err error
	r.Grader, err = New(spec, Options{Inspector: &r.fakeCluster, Auditor: &r.fakeAuditor, Emit: func(e event.Event) {
		if e.Type == event.Incident && e.What == "reboot" {
			r.rebooted = append(r.rebooted, e.Key)
			r.power(e.Key, "off")
		} else if e.Type == event.Finding {
			r.findings = append(r.findings, e.Text)
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	r.observe(event.Event{Type: event.World, Members: machines})
	for _, name := range machines {
		r.observe(event.Event{Type: event.Member, Member: name, State: "up"})
	}
	r.observe(event.Event{Type: event.Role, Member: "a", Role: "leader"})
	r.wait(1)
	r.observe(event.Event{Type: event.Incident, What: "fault"})
	r.observe(event.Event{Type: event.Ready})
	return r
}

func (r *incidentRun) observe(e event.Event) {
	e.T = r.now
	r.Observe(&e)
}

func (r *incidentRun) power(name, state string) {
	r.observe(event.Event{Type: event.Machine, Member: name, State: state})
}

func (r *incidentRun) resolve() {
	r.observe(event.Event{Type: event.Incident, What: "resolve", Text: "cause"})
}

func (r *incidentRun) wait(seconds int) {
	for range 2 * seconds {
		r.now += 500_000
		r.observe(event.Event{Type: event.Workload, OK: r.serving})
		r.Tick(r.now)
	}
}

func (r *incidentRun) expect(feedback string, rebooted ...string) {
	r.t.Helper()
	if seen := r.Verdict().Steps[1].Seen; !strings.Contains(seen, feedback) || !slices.Equal(r.rebooted, rebooted) {
		r.t.Fatalf("got %q after reboots of %v, want %q after %v", seen, r.rebooted, feedback, rebooted)
	}
}

func TestRebootsGoOneAtATimeAndDoNotCount(t *testing.T) {
	r := newIncidentRun(t)
	r.power("b", "off")
	r.resolve()
	r.wait(11)
	r.serving = false
	r.wait(20)
	r.expect("rebooting a", "a")
	r.serving = true
	r.power("a", "on")
	r.wait(7)
	r.expect("rebooting c", "a", "c")
	r.power("c", "on")
	r.wait(7)
	debrief := strings.Join(r.findings, "\n")
	if !r.Verdict().Passed || !strings.Contains(debrief, "gone 1 s after") || !strings.Contains(debrief, "0 of ") {
		t.Errorf("got %+v with the debrief:\n%s", r.Verdict(), debrief)
	}
}

func TestRepairAfterTheBootRepeatsTheReboot(t *testing.T) {
	r := newIncidentRun(t)
	r.resolve()
	r.wait(11)
	r.flags["repaired"] = false
	r.power("a", "on")
	r.wait(5)
	r.observe(event.Event{Type: event.Command, Session: 1})
	r.flags["repaired"] = true
	r.wait(8)
	r.expect("rebooting a again", "a", "a")
}

func TestAnEditAfterTheRebootRepeatsIt(t *testing.T) {
	r := newIncidentRun(t)
	r.resolve()
	r.wait(11)
	for _, name := range []string{"a", "b"} {
		r.power(name, "on")
		r.wait(7)
	}
	r.observe(event.Event{Type: event.Command, Session: 1})
	r.flags["edited a"] = true
	r.wait(1)
	r.power("c", "on")
	r.wait(7)
	r.expect("rebooting a", "a", "b", "c", "a")
}

func TestMovedMemberIsRebooted(t *testing.T) {
	test := rebootTest{}
	test.observe(&event.Event{Type: event.Membership, Members: []string{"b", "c", "spare"}})
	incident := &Incident{Hosts: []string{"a", "b", "c"}, Reboot: []string{"a"}}
	if got := test.targets(incident); !slices.Equal(got, []string{"a", "spare"}) {
		t.Errorf("got %v", got)
	}
	if incident.Reboot = nil; test.targets(incident) != nil {
		t.Error("a cause without the field reboots a machine")
	}
}

func TestFailedRebootWaitsForTheNextResolve(t *testing.T) {
	r := newIncidentRun(t)
	r.resolve()
	r.wait(11)
	r.flags["repaired"] = false
	r.power("a", "on")
	r.wait(46)
	r.expect("after the reboot of a, "+hiddenProblem, "a")
	r.flags["repaired"] = true
	r.wait(60)
	r.expect("has not survived a reboot of a", "a")
	r.resolve()
	r.wait(1)
	r.expect("rebooting a", "a", "a")
	r.observe(event.Event{Type: event.Incident, What: "escalate"})
	r.wait(1)
	r.expect(escalatedEarly, "a", "a")
	if v := r.Verdict(); !v.Complete || v.Points != 0 || !strings.Contains(v.Steps[0].Seen, unrepairedDiagnosis) {
		t.Errorf("got %+v, want nothing for a correct diagnosis without a repair", v)
	}
}

func TestAFatalRuleOfAnIncidentIsReportedOnce(t *testing.T) {
	r := newIncidentRun(t, Never{When: "not any([m.up for m in members])", Say: "All are down.", Fatal: true})
	for _, name := range []string{"a", "b", "c"} {
		r.observe(event.Event{Type: event.Member, Member: name, State: "down"})
	}
	r.wait(1)
	v := r.Verdict()
	if !v.Complete || len(v.Violations) == 0 || v.Violations[0].Text != "All are down." || v.Steps[1].Seen != endedByRule {
		t.Errorf("got %+v, want the rule's message only as a violation", v)
	}
}
