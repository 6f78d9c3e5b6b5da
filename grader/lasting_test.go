package grader

import (
	"strings"
	"testing"

	"quorumlab/lab/event"
)

func (c *fakeCluster) Outdated(machine, _ string) string {
	if c.flags["edited "+machine] {
		return "a file has changed"
	}
	return ""
}

func (c *fakeCluster) RivalManifests(string, string) []string { return nil }

func (c *fakeCluster) ForcesNewCluster(machine string) bool { return c.flags["forced "+machine] }

// newLastingRun has three healthy members. Step b must survive restarts of etcd on x and y, whose files were edited.
func newLastingRun(t *testing.T, change func(*Spec)) *outcomeRun {
	r := newOutcomeRun(t, func(s *Spec) {
		s.Steps[1].Lasting = []string{"x/etcd", "y/etcd"}
		s.Never = []Never{{When: "len(members) == 3 and not m3.up", Say: "m3 is down.", Fatal: true}}
		if change != nil {
			change(s)
		}
	})
	members := []string{"m1", "m2", "m3"}
	r.Observe(&event.Event{Type: event.World, Members: members})
	for _, name := range members {
		r.setMember(name, "up")
	}
	r.flags["edited x"], r.flags["edited y"] = true, true
	return r
}

func (r *outcomeRun) setMember(name, state string) {
	r.Observe(&event.Event{T: r.now, Type: event.Member, Member: name, State: state})
	if state != "up" {
		return
	}
	if name == "m1" {
		r.Observe(&event.Event{T: r.now, Type: event.Role, Member: name, Role: "leader", Term: 1})
	}
	r.Observe(&event.Event{T: r.now, Type: event.Leader, Member: name, Peer: "m1", Term: 1})
}

func (r *outcomeRun) solve() {
	r.set("a", true)
	r.set("b", true)
	r.wait(3)
}

// expectRestart requires that the lab is restarting a machine's service, and lets the old process exit.
func (r *outcomeRun) expectRestart(machine string) {
	r.t.Helper()
	if !r.restarts.running() || r.restarts.pending[0].machine != machine {
		r.t.Fatalf("the pending restarts are %v, want %s first", r.restarts.pending, machine)
	}
	r.flags["edited "+machine] = false
	r.Observe(&event.Event{T: r.now, Type: event.Incident, What: "restarted"})
}

func TestRestartsGoOneAtATimeAndBreakNoRule(t *testing.T) {
	r := newLastingRun(t, nil)
	r.solve()
	r.expect(false, 1, "b")
	r.expectRestart("x")
	r.setMember("m3", "down")
	r.wait(20)
	r.expectRestart("x")
	r.setMember("m3", "up")
	r.wait(8)
	r.expectRestart("y")
	r.set("edited x", true)
	r.wait(12)
	r.expectRestart("x")
	r.wait(8)
	r.expect(true, 3, "")
}

func TestTheLearnersOwnChangeDuringARestartBreaksARule(t *testing.T) {
	r := newLastingRun(t, nil)
	r.solve()
	r.Observe(&event.Event{T: r.now, Type: event.Command, Session: 1})
	r.Observe(&event.Event{T: r.now, Type: event.Change, Session: 1})
	r.setMember("m3", "down")
	r.wait(1)
	if v := r.Verdict(); !v.Complete || v.Passed {
		t.Errorf("got %+v", v)
	}
}

func TestAFailedRestartReopensTheWork(t *testing.T) {
	r := newLastingRun(t, nil)
	r.solve()
	r.expectRestart("x")
	r.flags["a"] = false
	r.wait(46)
	r.expect(false, 2, "a")
	if !strings.Contains(r.answer, "a is off") {
		t.Errorf("the lab reports %q", r.answer)
	}
	r.set("a", true)
	r.wait(3)
	r.expectRestart("y")
}

func TestTheLabRestartsNothingThatEndangersTheCluster(t *testing.T) {
	for want, endanger := range map[string]func(*outcomeRun){
		"not every etcd member is healthy":    func(r *outcomeRun) { r.setMember("m2", "down") },
		"etcd on y would force a new cluster": func(r *outcomeRun) { r.flags["forced y"] = true },
	} {
		r := newLastingRun(t, nil)
		endanger(r)
		r.solve()
		r.requestCheck()
		r.expect(false, 1, "b")
		if r.restarts.running() || !strings.Contains(r.answer, want) {
			t.Errorf("the check reports %q, want %q; pending restarts: %v", r.answer, want, r.restarts.pending)
		}
	}
}

func TestASealedTaskChargesAFailedRestartOnlyToItsStep(t *testing.T) {
	for _, survives := range []bool{true, false} {
		r := newLastingRun(t, func(s *Spec) { *s = *s.Seal("x") })
		r.flags["edited y"] = false
		r.solve()
		r.EndSealed()
		r.wait(1)
		r.expectRestart("x")
		if !survives {
			r.flags["a"], r.damage = false, []string{"a key is lost"}
			r.setMember("m3", "down")
		}
		r.wait(float64(r.spec.EndMicros())/1e6 - 1)
		if survives {
			r.expect(true, 3, "")
		} else {
			r.expect(false, 1, "b")
		}
	}
}
