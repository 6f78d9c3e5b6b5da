package runbook

import (
	"strings"
	"testing"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
	"quorumlab/server/verify/prove"
)

func TestFailureReason(t *testing.T) {
	rule := grader.Violation{Text: "Key a was deleted."}
	never := grader.Violation{Text: "Quorum was lost."}
	exercise := &exercises.Exercise{MayLose: true, Spec: grader.Spec{Never: []grader.Never{{Say: never.Text}}}}
	for _, test := range []struct {
		name, state, seen string
		violation         grader.Violation
		want              string
	}{
		{"broken rule", grader.Active, rule.Text, rule, "safety: " + rule.Text},
		{"repaired rule", grader.Active, "m1 is down", rule, "recovery: stops at last"},
		{"never condition", grader.Active, "m1 is down", never, "safety: " + never.Text},
	} {
		var r Result
		r.judge(exercise, &engine.Verdict{Verdict: grader.Verdict{
			Steps:      []grader.StepReport{{ID: "last", State: test.state, Seen: test.seen}},
			Violations: []grader.Violation{test.violation},
		}}, &prove.Observer{})
		if r.Holds || !strings.HasPrefix(r.Why, test.want) {
			t.Errorf("%s: holds = %t, reason = %q, want %q", test.name, r.Holds, r.Why, test.want)
		}
	}
}
