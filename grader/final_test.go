package grader

import (
	"reflect"
	"strings"
	"testing"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/damage"
)

// fakeCluster is an Inspector whose check scripts are names of flags.
type fakeCluster struct {
	flags  map[string]bool
	damage []string
	runs   int
	fakeAuditor
}

func (c *fakeCluster) RunCheck(script string) (bool, string, func() bool) {
	c.runs++
	was := c.flags[script]
	return was, script + " is off", func() bool { return c.flags[script] != was }
}

func (c *fakeCluster) DataViolations(_, _ []string) []string { return c.damage }
func (c *fakeCluster) ClusterViolations() []string           { return nil }
func (c *fakeCluster) SecurityViolations() []string          { return nil }

// outcomeRun is an attempt at an exercise with two final steps, a and b.
type outcomeRun struct {
	*Grader
	fakeCluster
	t      *testing.T
	now    int64
	report *Report
	answer string // to the last RequestCheck
}

func newOutcomeRun(t *testing.T, change func(*Spec)) *outcomeRun {
	return newOutcomeRunOn(t, func(s *Spec, _ *fakeCluster) {
		if change != nil {
			change(s)
		}
	})
}

// newOutcomeRunOn also lets the test prepare the cluster.
func newOutcomeRunOn(t *testing.T, prepare func(*Spec, *fakeCluster)) *outcomeRun {
	spec := &Spec{ID: "x", Title: "X", Version: Version, Steps: []Step{
		{ID: "a", Title: "A", Script: "a", Final: true, Points: 1},
		{ID: "b", Title: "B", Script: "b", Final: true, Points: 2},
	}}
	cluster := fakeCluster{flags: map[string]bool{}}
	prepare(spec, &cluster)
	r := &outcomeRun{t: t, fakeCluster: cluster, report: NewReport(spec)}
	var err error
	r.Grader, err = New(spec, Options{Inspector: &r.fakeCluster, Auditor: &r.fakeAuditor, Emit: func(e event.Event) {
		if r.report.Observe(&e); e.Type == event.Check && e.What == "requested" {
			r.answer = e.Text
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	r.Grader.NoteBaseline()
	r.found = append(r.found, r.byFault...)
	r.Observe(&event.Event{Type: event.Ready})
	r.wait(1)
	return r
}

func (r *outcomeRun) wait(seconds float64) {
	for range int(seconds * 100) {
		r.now += 10_000
		r.Tick(r.now)
	}
}

// set is a learner's command that changes a flag.
func (r *outcomeRun) set(flag string, on bool) {
	r.Observe(&event.Event{T: r.now, Type: event.Command, Session: 1})
	r.flags[flag] = on
	r.Observe(&event.Event{T: r.now + 1, Type: event.Exit, Session: 1})
	r.wait(0.01)
}

// expect also requires that a server, which sees only the events, reaches the same result.
func (r *outcomeRun) expect(passed bool, points int, stopsAt string) {
	r.t.Helper()
	for _, v := range []Verdict{r.Verdict(), r.report.Verdict()} {
		if v.Passed != passed || v.Points != points || v.StopsAt() != stopsAt {
			r.t.Fatalf("got %+v, want passed %t with %d points, stopping at %q", v, passed, points, stopsAt)
		}
	}
}

func TestFinalCheckReopensUndoneWork(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.set("a", true)
	r.set("b", true)
	r.expect(false, 1, "b") // the final check is pending
	r.set("a", false)
	r.wait(3)
	r.expect(false, 2, "a")
	r.set("a", true)
	r.wait(3)
	r.expect(true, 3, "")
}

func TestUnfinishedAttemptLosesUndoneWork(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.set("a", true)
	r.set("a", false)
	r.expect(false, 1, "b")
	r.wait(22)
	r.expect(false, 0, "a")
}

func TestBrokenRuleWithholdsTheLastStep(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.damage = []string{"The key k is missing."}
	r.set("a", true)
	r.set("b", true)
	r.wait(10)
	r.expect(false, 1, "b")
	if v := r.report.Verdict(); len(v.Violations) != 1 || !strings.Contains(v.Steps[1].Seen, r.damage[0]) {
		t.Errorf("got %+v, want one violation that names the key", v)
	}
	r.damage = nil
	r.wait(2)
	r.expect(true, 3, "")
}

func TestFatalNeverBeforeTheFinalCheck(t *testing.T) {
	r := newOutcomeRun(t, func(s *Spec) { s.Never = []Never{{When: "ran.ok > 2", Say: "No.", Fatal: true}} })
	r.set("a", true)
	r.set("b", true)
	r.set("c", true)
	r.wait(3)
	r.expect(false, 1, "b")
}

func TestFatalRuleOfAStep(t *testing.T) {
	for _, test := range []struct {
		name     string
		step     int
		commands []string // the third breaks the rule
		ends     bool
	}{
		{"while the step is active", 0, []string{"x", "y", "z"}, true},
		{"after the step has passed", 0, []string{"a", "y", "z"}, false},
		{"before the step's turn", 1, []string{"x", "y", "z"}, false},
		{"when the step's turn comes", 1, []string{"x", "y", "z", "a", "x"}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := newOutcomeRun(t, func(s *Spec) { s.Steps[test.step].Fatal = &Never{When: "ran.ok > 2", Say: "No."} })
			for _, flag := range test.commands {
				r.set(flag, true)
			}
			if r.Done() != test.ends || r.Verdict().Passed {
				t.Errorf("got %+v, want ended %t", r.Verdict(), test.ends)
			}
		})
	}
}

func TestSealDropsTheFatalRuleOfAStep(t *testing.T) {
	spec := &Spec{Steps: []Step{{Fatal: &Never{When: "True"}}}}
	if spec.Seal("x").Steps[0].Fatal != nil || spec.Steps[0].Fatal == nil {
		t.Error("only the sealed copy must lose the rule")
	}
}

func TestFinalCheckWaitsForARunningCommandButNotForever(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.Observe(&event.Event{T: r.now, Type: event.Command, Session: 1})
	r.flags["a"], r.flags["b"] = true, true
	r.wait(80)
	r.expect(false, 1, "b") // the final check is pending
	r.wait(11)
	r.expect(true, 3, "")
}

func TestChecksRunOnlyAfterAChange(t *testing.T) {
	r := newOutcomeRun(t, nil)
	before := r.runs
	r.set("unrelated", true)
	if r.wait(10); r.runs != before {
		t.Errorf("checks ran %d times although nothing changed", r.runs-before)
	}
}

func TestRequestCheck(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.damage = []string{"The key k is missing."}
	r.RequestCheck()
	if r.wait(0.02); r.answer != "A: a is off\nThe key k is missing." {
		t.Errorf("got %q", r.answer)
	}
	r.damage = nil
	r.set("a", true)
	r.set("b", true)
	r.RequestCheck()
	r.wait(0.02)
	r.expect(true, 3, "")

	exam := newOutcomeRun(t, func(s *Spec) { s.Exam = true })
	if err := exam.RequestCheck(); err == nil || !strings.Contains(err.Error(), "exam") {
		t.Errorf("in an exam: got %v", err)
	}
}

func TestRulesNameTheExceptions(t *testing.T) {
	spec := Spec{Version: Version, Allow: Allow{Change: []string{"a", "nodes/n#spec"}, Insecure: true}}
	spec.Allow.Broken = []Exception{{Kind: damage.Alarm}, {Kind: damage.Slow, Machines: []string{"m2"}}, {Kind: damage.Member, Count: 1}}
	want := []string{
		"Leave nothing broken that worked at the start, or that the task repairs: members, their connections, disks and " +
			"certificates. Each process must be able to restart. At the end, one member may be down; `m2` may have " +
			"a slow disk or network link; alarms may be active.",
		"Existing keys must not be deleted, re-created or changed. You may change `a`, `spec` of `nodes/n`.",
		"The running etcd members must form one cluster.",
	}
	if got := spec.Rules(); !reflect.DeepEqual(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestRequestCheckDoesNotRevealTheFault(t *testing.T) {
	r := newOutcomeRun(t, func(s *Spec) { s.Fault = "etcdctl del k" })
	r.damage = []string{"The key k is missing."}
	r.RequestCheck()
	if r.wait(0.02); r.answer != "A: a is off" {
		t.Errorf("with open steps: got %q", r.answer)
	}
	r.set("a", true)
	r.set("b", true)
	r.RequestCheck()
	if r.wait(0.02); r.answer != r.damage[0] {
		t.Errorf("after the steps: got %q", r.answer)
	}
	if rule := r.spec.Rules()[1]; !strings.Contains(rule, "except to restore") {
		t.Errorf("the rule forbids the repair: %s", rule)
	}
}
