package grader

import (
	"strings"
	"testing"

	"quorumlab/lab/event"
)

// newProofRun has the steps a and b, and between them one that asks to reboot x and y. Step a has passed.
func newProofRun(t *testing.T) *outcomeRun {
	r := newOutcomeRun(t, func(s *Spec) {
		reboot := Step{ID: "r", Title: "R", Until: `rebooted("x") and rebooted("y")`, Reboot: []string{"x", "y"}}
		s.Steps = []Step{s.Steps[0], reboot, s.Steps[1]}
	})
	for _, e := range []event.Event{
		{Type: event.World, Members: []string{"m1"}},
		{Type: event.Member, Member: "m1", State: "up"},
		{Type: event.Role, Member: "m1", Role: "leader", Term: 1},
		{Type: event.Leader, Member: "m1", Peer: "m1", Term: 1},
	} {
		r.Observe(&e)
	}
	r.set("a", true)
	return r
}

func (r *outcomeRun) requestCheck() {
	if err := r.RequestCheck(); err != nil {
		r.t.Fatal(err)
	}
	r.wait(1)
}

func (r *outcomeRun) boot(machine string) {
	r.wait(10)
	r.Observe(&event.Event{T: r.now, Type: event.Machine, Member: machine, State: "on"})
	r.wait(10)
}

func (r *outcomeRun) expectReboots(want string) {
	r.t.Helper()
	if got := strings.Join(r.proof.started, " "); got != want {
		r.t.Fatalf("the lab rebooted %q, want %q", got, want)
	}
}

func TestCheckRebootsWhenNothingElseRemains(t *testing.T) {
	r := newProofRun(t)
	r.requestCheck()
	r.set("b", true)
	r.wait(60)
	r.expectReboots("")
	r.requestCheck()
	r.expectReboots("x")
	r.flags["b"] = false // a background job
	r.boot("x")
	r.expectReboots("x y")
	r.boot("y")
	r.expect(true, 3, "")
}

func TestCheckLeavesTheLearnersRebootsAlone(t *testing.T) {
	r := newProofRun(t)
	r.Observe(&event.Event{T: r.now, Type: event.Command, Session: 1})
	r.flags["b"] = true
	r.boot("x")
	r.requestCheck()
	r.expectReboots("")
	r.Observe(&event.Event{T: r.now, Type: event.Exit, Session: 1})
	r.requestCheck()
	r.expectReboots("y")
}

func TestAStepNamesTheRuleThatPreventsItsReboots(t *testing.T) {
	r := newProofRun(t)
	r.damage = []string{"a key is lost"}
	r.set("b", true)
	r.requestCheck()
	r.expectReboots("")
	if seen := r.report.Verdict().Steps[1].Seen; !strings.Contains(seen, "a rule is broken: a key is lost") {
		t.Errorf("the step says %q", seen)
	}
	r.damage = nil
	r.requestCheck()
	r.expectReboots("x")
}

func TestRebootsStopAtAMemberThatStaysDown(t *testing.T) {
	r := newProofRun(t)
	r.set("b", true)
	r.requestCheck()
	r.Observe(&event.Event{T: r.now, Type: event.Member, Member: "m1", State: "down"})
	r.boot("x")
	r.wait(30)
	r.expectReboots("x")
	if r.answer == "" || strings.Contains(r.answer, "the lab") {
		t.Errorf("the check ends with %q", r.answer)
	}
}

func TestRebootNamesAMachine(t *testing.T) {
	spec := Spec{ID: "x", Title: "X", Version: Version, Steps: []Step{{ID: "r", Title: "R", Reboot: []string{"node01", "node07"}}}}
	spec.World.Topology, spec.World.Members = "kubeadm", 1
	if err := spec.Check(); err == nil || !strings.Contains(err.Error(), `"node07" is not a machine`) {
		t.Errorf("got %v", err)
	}
}
