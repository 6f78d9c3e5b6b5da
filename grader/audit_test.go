package grader

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/observe/damage"
)

// fakeAuditor finds what a test has put there. Its writes take writeTicks polls.
type fakeAuditor struct {
	found, byFault, failing []damage.Finding
	writes, writeTicks      int
}

func (a *fakeAuditor) NoteBaseline()            {}
func (a *fakeAuditor) Damage() []damage.Finding { return slices.Clone(a.found) }

func (a *fakeAuditor) TryWrites() func() ([]damage.Finding, bool) {
	a.writes++
	left := a.writeTicks
	return func() ([]damage.Finding, bool) {
		left--
		return a.failing, left < 0
	}
}

func broke(kind damage.Kind, machines ...string) damage.Finding {
	return damage.Finding{Kind: kind, Machines: machines, Text: string(kind) + " " + strings.Join(machines, "-") + ".", ByLearner: true}
}

func (r *outcomeRun) meetBoth() {
	r.set("a", true)
	r.set("b", true)
}

func TestDamageHoldsTheLastStepUntilItIsRepaired(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.found = []damage.Finding{broke(damage.Disk, "m1")}
	r.RequestCheck()
	if r.wait(0.01); strings.Contains(r.answer, "disk") {
		t.Errorf("damage is reported on the way, where a task may call for it: %q", r.answer)
	}
	r.meetBoth()
	r.wait(3)
	r.expect(false, 1, "b")
	if seen := r.Verdict().Steps[1].Seen; seen != RuleBroken+"disk m1." || r.writes > 0 {
		t.Errorf("got %q, after %d writes", seen, r.writes)
	}
	r.found = nil
	r.wait(2)
	r.expect(true, 3, "")
}

func TestVerdictWaitsForTheWrites(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.writeTicks, r.failing = 400, []damage.Finding{{Kind: damage.Writes, Text: "It hangs."}}
	r.meetBoth()
	r.RequestCheck()
	if r.wait(3); r.Done() || r.answer != "" {
		t.Fatalf("there is a result during the writes: %q", r.answer)
	}
	if r.wait(2); r.answer != "It hangs." {
		t.Errorf("the check answers %q", r.answer)
	}
	r.expect(false, 1, "b")
	r.writeTicks, r.failing = 2, nil
	r.wait(20)
	r.expect(true, 3, "")
}

func TestDamageThatHealsByItselfIsNotReported(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.found = []damage.Finding{{Kind: damage.Writes, Text: "No leader."}}
	r.meetBoth()
	r.wait(8)
	r.found = nil
	r.wait(2)
	if r.expect(true, 3, ""); r.Verdict().Violations != nil {
		t.Errorf("got %v", r.Verdict().Violations)
	}
}

func TestWhatWasBrokenAtTheStartIsExemptUntilItIsRepaired(t *testing.T) {
	down := []damage.Finding{broke(damage.Member, "m3")}
	for _, repaired := range []bool{false, true} {
		r := newOutcomeRunOn(t, func(_ *Spec, c *fakeCluster) { c.found = down })
		if repaired {
			r.found = nil
		}
		r.set("a", true)
		r.found = down
		r.set("b", true)
		if r.wait(3); r.Verdict().Passed == repaired {
			t.Errorf("repaired %t: got %+v", repaired, r.Verdict())
		}
	}
}

func TestExceptions(t *testing.T) {
	m1, m2, gone := broke(damage.Member, "m1"), broke(damage.Member, "m2"), broke(damage.Removed, "m3")
	link, disk := broke(damage.Peers, "m1", "m2"), broke(damage.Disk, "m2")
	type findings = []damage.Finding
	for _, test := range []struct {
		name        string
		allow       []Exception
		found, want findings
	}{
		{"a count", []Exception{{Kind: damage.Member, Count: 1}}, findings{m1, m2}, findings{m2}},
		{"another kind", []Exception{{Kind: damage.Member}}, findings{m1, m2, disk}, findings{disk}},
		{"a name", []Exception{{Kind: damage.Member, Machines: []string{"m2"}}}, findings{m1, m2}, findings{m1}},
		{"a removal for a stop", []Exception{{Kind: damage.Member, Count: 1}}, findings{gone}, nil},
		{"no stop for a removal", []Exception{{Kind: damage.Removed, Count: 1}}, findings{m1}, findings{m1}},
		{"both", []Exception{{Kind: damage.Member, Count: 1}, {Kind: damage.Removed, Count: 1}}, findings{gone, m1}, nil},
		{"either end of a link", []Exception{{Kind: damage.Peers, Machines: []string{"m2"}}}, findings{link}, nil},
		{"one whole machine", []Exception{{Kind: damage.Machine, Count: 1}}, findings{m2, disk, link, m1}, findings{m1}},
	} {
		if got := (Allow{Broken: test.allow}).Unexcused(test.found); !reflect.DeepEqual(got, test.want) {
			t.Errorf("%s: got %v", test.name, got)
		}
	}
}

func TestSealedTaskChargesTheDamageOfTheLearner(t *testing.T) {
	given, own := broke(damage.Member, "m3"), broke(damage.Disk, "m1")
	spread := damage.Finding{Kind: damage.ControlPlane, Machines: []string{"m2"}, Text: "It spread."}
	for _, test := range []struct {
		name, steps string
		left        []damage.Finding
		want        int
	}{
		{"all repaired", "ab", nil, 3},
		{"own damage", "ab", []damage.Finding{own}, 1},
		{"the setup's damage", "ab", []damage.Finding{given}, 2},
		{"unfinished, and the fault has spread", "b", []damage.Finding{given, spread}, 2},
		{"unfinished, with half a repair", "b", []damage.Finding{broke(damage.Peers, "m3")}, 2},
		{"unfinished, with own damage", "b", []damage.Finding{given, own}, 0},
	} {
		r := newOutcomeRunOn(t, func(s *Spec, c *fakeCluster) {
			*s = *s.Seal("y")
			c.byFault, c.writeTicks = []damage.Finding{given}, 3
		})
		for _, step := range test.steps {
			r.set(string(step), true)
		}
		r.found = test.left
		r.EndSealed()
		r.wait(float64(r.spec.EndMicros()) / 1e6)
		if v := r.report.Verdict(); !v.Complete || v.Points != test.want {
			t.Errorf("%s: got %+v", test.name, v)
		}
	}
}

func TestIncidentNamesOnlyTheLearnersDamage(t *testing.T) {
	for own, want := range map[bool]string{true: RuleBroken + "disk a.", false: hiddenProblem} {
		r := newIncidentRun(t)
		r.found = []damage.Finding{broke(damage.Disk, "a")}
		r.found[0].ByLearner = own
		r.resolve()
		r.wait(30)
		r.expect(want)
	}
}

func TestStepHoldsUntilALaterOne(t *testing.T) {
	prepare := func(s *Spec) { s.Steps[0].Final, s.Steps[0].HoldsUntil = false, "b" }
	early := newOutcomeRun(t, prepare)
	early.set("a", true)
	early.set("a", false)
	early.set("b", true)
	early.wait(3)
	early.expect(false, 0, "a")
	early.set("a", true)
	early.wait(3)
	early.expect(true, 3, "")

	late := newOutcomeRun(t, prepare)
	late.meetBoth()
	late.set("a", false)
	late.wait(3)
	late.expect(true, 3, "")
}

func TestStoredExercisesAreExemptFromLaterRules(t *testing.T) {
	for version, rules := range map[string]int{"": 0, `"version":2,`: 3, `"version":3,`: 4} {
		spec, err := Parse([]byte(`{` + version + `"id":"x","title":"X","steps":[{"id":"a","title":"A","until":"leader"}]}`))
		if err != nil || len(spec.Rules()) != rules || spec.allowed().skipsAudit() != (rules < 4) {
			t.Fatalf("%q: got %q, %v", version, spec.Rules(), err)
		}
		// The lab of an old run refuses a corrected copy that has a later version or field.
		if text, _ := json.Marshal(spec); !strings.Contains(string(text), strings.TrimSuffix(version, ",")) || strings.Contains(string(text), "allow") {
			t.Errorf("%q is written as %s", version, text)
		}
	}
}
