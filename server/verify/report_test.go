package verify

import (
	"strings"
	"testing"

	"quorumlab/grader"
	"quorumlab/server/engine"
)

func TestBrokenRuleIsReportedOnceAndAsARule(t *testing.T) {
	const rule = `The key "a" was deleted.`
	// An incident reports the rule only in its step.
	for _, violations := range [][]grader.Violation{{{AtMicros: 2e6, Step: "last", Text: rule}}, nil} {
		step := grader.StepReport{
			ID: "last", Title: "Restore", Of: 1, State: grader.Active, Seen: grader.RuleBroken + rule, AtMicros: 2e6,
		}
		v := grader.Verdict{Steps: []grader.StepReport{step}, Violations: violations}
		var out strings.Builder
		if err := (&Printer{Out: &out}).Print(&Graded{Verdict: &engine.Verdict{Verdict: v}}); err != nil {
			t.Fatal(err)
		}
		want := "cannot pass while a rule is broken\n  rule      2.00 s  " + rule + "\n"
		if got := out.String(); !strings.HasSuffix(got, want) || strings.Count(got, rule) != 1 {
			t.Errorf("got:\n%s", got)
		}
	}
}

// Learners name the files that they submit, and an error can quote their content.
func TestCSVHasNoFormulas(t *testing.T) {
	var out strings.Builder
	if err := (&Printer{Out: &out}).PrintCSV(&Graded{File: "=1+1.json", Error: "unknown x;@A1\n=2"}); err != nil {
		t.Fatal(err)
	}
	if want := "error\n'=1+1.json,,false,0,,,,,,,unknown x;'@A1 =2\n"; !strings.HasSuffix(out.String(), want) {
		t.Errorf("got %q", &out)
	}
}
