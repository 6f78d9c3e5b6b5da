package grader

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/lab/event"
)

// exampleTasks has the variations of the example task in docs/teach/exams.md.
var exampleTasks = map[string]func(*Spec, *fakeCluster){
	"":                       func(*Spec, *fakeCluster) {},
	"A has a time limit":     func(s *Spec, _ *fakeCluster) { s.Steps[0].WithinMicros = 10_000_000 },
	"A is an action":         func(s *Spec, _ *fakeCluster) { s.Steps[0].Final = false },
	"B is an action":         func(s *Spec, _ *fakeCluster) { s.Steps[1].Final = false },
	"B is true at the start": func(_ *Spec, c *fakeCluster) { c.flags["b"] = true },
	"Half of A earns 1": func(s *Spec, _ *fakeCluster) {
		s.Steps[0].Credit = []Credit{{When: `"half" in alarms`, Points: 1}}
	},
	"Stop has no `costs`":         func(s *Spec, _ *fakeCluster) { s.Never[0].Costs = 0 },
	"Wipe costs 9":                func(s *Spec, _ *fakeCluster) { s.Never[1].Costs = 9 },
	"The setup has deleted a key": func(_ *Spec, c *fakeCluster) { c.damage = []string{"A key is missing."} },
}

// sealedRun plays a learner's actions, such as "A, stop, undo stop", on an example task, and ends the attempt.
func sealedRun(t *testing.T, task, actions string) *outcomeRun {
	vary, ok := exampleTasks[task]
	if !ok {
		t.Fatalf("unknown example task %q", task)
	}
	r := newOutcomeRunOn(t, func(s *Spec, cluster *fakeCluster) {
		s.Steps[0].Points, s.Steps[0].Hints, s.Steps[0].Explain = 3, []string{"hint"}, "why"
		s.Never = []Never{
			{When: `"stop" in alarms`, Say: "stop", Costs: 1, Fatal: true},
			{When: `"wipe" in alarms`, Say: "wipe", Costs: 4},
		}
		vary(s, cluster)
		*s = *s.Seal("y")
	})
	for action := range strings.SplitSeq(actions, ", ") {
		r.perform(action)
	}
	if r.Done() || r.report.Verdict().Points != 0 {
		t.Fatalf("%s: there is a result before the end: %+v", actions, r.report.Verdict())
	}
	r.EndSealed()
	r.wait(float64(r.spec.EndMicros()) / 1e6)
	return r
}

func (r *outcomeRun) perform(action string) {
	if action == "wait" {
		r.wait(30)
		return
	}
	r.Observe(&event.Event{T: r.now, Type: event.Command, Session: 1})
	r.wait(0.01)
	switch name, undo := strings.CutPrefix(action, "undo "); name {
	case "A", "B":
		r.flags[strings.ToLower(name)] = !undo
	case "delete":
		r.damage = map[bool][]string{false: {"A key is missing."}}[undo]
	case "stop", "wipe", "half":
		r.Observe(&event.Event{T: r.now, Type: event.Alarm, What: map[bool]string{false: "raised"}[undo], Text: name})
	default:
		r.t.Fatalf("unknown action %q", action)
	}
	r.Observe(&event.Event{T: r.now + 1, Type: event.Exit, Session: 1})
	r.wait(1.5)
}

// tableCells formats a verdict like the last two columns of the table for steps (S) or deductions (D).
func tableCells(v Verdict, table byte) []string {
	if table == 'S' {
		return []string{strconv.Itoa(v.Steps[0].Points), strconv.Itoa(v.Steps[1].Points)}
	}
	var deductions []string
	for _, broken := range v.Violations {
		cause := strings.Fields(strings.Replace(broken.Text, "Still broken at the end:", "end", 1))[0]
		deductions = append(deductions, cause+" "+strconv.Itoa(broken.Points))
	}
	return []string{strings.Join(deductions, " + "), strconv.Itoa(v.Points)}
}

func TestSealedRulesInTheManual(t *testing.T) {
	manual, err := os.ReadFile("../docs/teach/exams.md")
	source, sourceErr := os.ReadFile("sealedpoints.go")
	if err := errors.Join(err, sourceErr); err != nil {
		t.Fatal(err)
	}
	var rules []string
	for _, row := range regexp.MustCompile(`(?m)^\|( [SD]\d)? (\|[^|\n]*){6}\|$`).FindAllString(string(manual), -1) {
		cells := strings.Split(row, "|")[1:8]
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if cells[0] != "" {
			rules = append(rules, cells[0])
		}
		rule := rules[len(rules)-1]
		r := sealedRun(t, cells[3], cells[4])
		for _, v := range []Verdict{r.Verdict(), r.report.Verdict()} {
			if got := tableCells(v, rule[0]); !slices.Equal(got, cells[5:]) || !v.Complete || v.Passed != (v.Points == 5) {
				t.Errorf("%s, %q: got %q, but the manual says %q; the verdict is %+v", rule, cells[4], got, cells[5:], v)
			}
		}
	}
	inCode := regexp.MustCompile(`\b[SD]\d\b`).FindAllString(string(source), -1)
	slices.Sort(inCode)
	slices.Sort(rules)
	if len(rules) == 0 || !slices.Equal(rules, inCode) {
		t.Errorf("the manual has the rules %v, and sealedpoints.go has %v", rules, inCode)
	}
}

func TestSealedTaskIsGradedOnItsEndState(t *testing.T) {
	for actions, points := range map[string]int{"wait": 0, "A, B": 5, "A, B, wait, undo A": 2} {
		if v := sealedRun(t, "", actions).Verdict(); v.Points != points || v.Passed != (points == 5) {
			t.Errorf("%s: got %+v, want %d points", actions, v, points)
		}
	}
}

// Every sequence of up to three mistakes is either left, or undone in every order.
func TestSealedRepairNeverScoresBelowTheDamage(t *testing.T) {
	mistakes := []string{"stop", "wipe", "delete", "undo A"}
	undo := func(word string) string { return strings.TrimPrefix("undo "+word, "undo undo ") }
	for _, first := range mistakes {
		left := sealedRun(t, "", "A, B, "+first).Verdict().Points
		for _, during := range mistakes {
			for _, repair := range []string{undo(first) + ", " + undo(during), undo(during) + ", " + undo(first)} {
				if first == "undo A" && during != "undo A" { // nothing is damaged yet, so the second is a mistake of its own
					continue
				}
				script := "A, B, " + first + ", " + during + ", " + repair
				if got := sealedRun(t, "", script).Verdict().Points; got < left {
					t.Errorf("%s earns %d, but stopping after %s earns %d", script, got, first, left)
				}
			}
		}
	}
}

func TestSealedSpecHasNoHelp(t *testing.T) {
	r := sealedRun(t, "", "wait")
	if step := r.spec.Steps[0]; step.Hints != nil || step.Explain != "" || r.RequestCheck() == nil || r.spec.ID != "y" {
		t.Errorf("the sealed spec is %+v", r.spec)
	}
}
