package grader

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/event"
)

// sealedRun plays words on a sealed task whose steps are worth 3 and 2: "a" and "-a" set and clear a step's flag,
// "stopped" and "wiped" make a `never` condition true, "damage" breaks a default rule, "-" undoes each, and "idle" waits.
func sealedRun(t *testing.T, change func(*Spec), script string) *outcomeRun {
	r := newOutcomeRun(t, func(s *Spec) {
		s.Steps[0].Points, s.Steps[0].Hints, s.Steps[0].Explain = 3, []string{"hint"}, "why"
		s.Never = []Never{
			{When: `"stopped" in alarms`, Say: "Stopped.", Costs: 1, Fatal: true},
			{When: `"wiped" in alarms`, Say: "Wiped.", Costs: 4},
		}
		if change != nil {
			change(s)
		}
		*s = *s.Seal("y")
	})
	for word := range strings.FieldsSeq(script) {
		name, undo := strings.CutPrefix(word, "-")
		if word == "idle" {
			r.wait(30)
			continue
		}
		r.Observe(&event.Event{T: r.now, Type: event.Command, Session: 1})
		r.wait(0.01)
		switch name {
		case "damage":
			r.damage = map[bool][]string{false: {"A key is missing."}}[undo]
		case "stopped", "wiped":
			r.Observe(&event.Event{T: r.now, Type: event.Alarm, What: map[bool]string{false: "raised"}[undo], Text: name})
		default:
			r.flags[name] = !undo
		}
		r.Observe(&event.Event{T: r.now + 1, Type: event.Exit, Session: 1})
		r.wait(1.5)
	}
	if r.Done() || r.report.Verdict().Points != 0 {
		t.Fatalf("%s: there is a result before the end: %+v", script, r.report.Verdict())
	}
	r.EndSealed()
	r.wait(float64(r.spec.EndMicros()) / 1e6)
	return r
}

func TestSealedTaskIsGradedOnItsEndState(t *testing.T) {
	action := func(s *Spec) { s.Steps[0].Final = false }
	for _, test := range []struct {
		name, script string
		change       func(*Spec)
		steps        []int
		deductions   []int
	}{
		{"untouched", "", nil, []int{0, 0}, nil},
		{"solved", "a b", nil, []int{3, 2}, nil},
		{"undone at once", "a b -a", nil, []int{0, 2}, nil},
		{"undone after idling", "a b idle -a", nil, []int{0, 2}, nil},
		{"the same state by another way", "b", nil, []int{0, 2}, nil},
		{"an action stays done", "a b -a", action, []int{3, 2}, nil},
		{"an end state needs the actions before it", "b", action, []int{0, 0}, nil},
		{"a fatal mistake, repaired", "stopped -stopped a b", nil, []int{3, 2}, []int{1}},
		{"a mistake is charged once", "stopped -stopped stopped -stopped a b", nil, []int{3, 2}, []int{1}},
		{"a fatal mistake, left", "a b stopped", nil, []int{3, 2}, []int{1, 2}},
		{"a fatal rule without a cost", "stopped -stopped a b", func(s *Spec) { s.Never[0].Costs = 0 }, []int{3, 2}, []int{2}},
		{"two separate mistakes", "stopped -stopped wiped -wiped a b", nil, []int{3, 2}, []int{1, 4}},
		{"a repair that breaks another rule", "stopped wiped -stopped -wiped a b", nil, []int{3, 2}, []int{1, 0}},
		{"a second mistake that repairs nothing", "stopped wiped", nil, []int{0, 0}, []int{1, 4, 2}},
		{"damage, left", "a b damage", nil, []int{3, 2}, []int{2}},
		{"damage, repaired", "a b damage -damage", nil, []int{3, 2}, nil},
		{"damage, repaired by breaking a rule", "a b damage wiped -damage -wiped", nil, []int{3, 2}, []int{2}},
		{"the same with a rule that stays broken", "a b damage wiped -damage", nil, []int{3, 2}, []int{0, 2}},
	} {
		r := sealedRun(t, test.change, test.script)
		for _, v := range []Verdict{r.Verdict(), r.report.Verdict()} {
			var steps, deductions []int
			total := 0
			for _, s := range v.Steps {
				steps, total = append(steps, s.Points), total+s.Points
			}
			for _, broken := range v.Violations {
				deductions, total = append(deductions, broken.Points), total-broken.Points
			}
			if !slices.Equal(steps, test.steps) || !slices.Equal(deductions, test.deductions) || v.Points != max(0, total) ||
				!v.Complete || v.Passed != (total == 5) {
				t.Errorf("%s: got steps %v and deductions %v in %+v, want %v and %v",
					test.name, steps, deductions, v, test.steps, test.deductions)
			}
		}
	}
}

// Every sequence of up to three mistakes is either left, or undone in every order.
func TestSealedRepairNeverScoresBelowTheDamage(t *testing.T) {
	mistakes := []string{"stopped", "wiped", "damage", "-a"}
	undo := func(word string) string { return strings.TrimPrefix("-"+word, "--") }
	for _, first := range mistakes {
		left := sealedRun(t, nil, "a b "+first).Verdict().Points
		for _, during := range mistakes {
			for _, repair := range []string{undo(first) + " " + undo(during), undo(during) + " " + undo(first)} {
				if first == "-a" && during != "-a" { // nothing is damaged yet, so the second is a mistake of its own
					continue
				}
				script := "a b " + first + " " + during + " " + repair
				if got := sealedRun(t, nil, script).Verdict().Points; got < left {
					t.Errorf("%s earns %d, but stopping after %s earns %d", script, got, first, left)
				}
			}
		}
	}
}

func TestSealedSpecHasNoHelp(t *testing.T) {
	r := sealedRun(t, nil, "")
	if step := r.spec.Steps[0]; step.Hints != nil || step.Explain != "" || r.RequestCheck() == nil || r.spec.ID != "y" {
		t.Errorf("the sealed spec is %+v", r.spec)
	}
}
