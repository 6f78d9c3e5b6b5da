package verify

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/grader"
	"quorumlab/server/engine"
)

func TestWhyDoesNotFollowAPassedStep(t *testing.T) {
	verdict := &engine.Verdict{}
	verdict.Explanation = "m1 is down"
	verdict.Steps = []grader.StepReport{{Title: "First", State: grader.Failed}, {Title: "Second", State: grader.Passed}}
	var out strings.Builder
	_ = (&Printer{Out: &out}).Print(&Graded{File: "Result", Verdict: verdict})
	got := regexp.MustCompile(`First|Why|Second`).FindAllString(out.String(), -1)
	if strings.Join(got, " ") != "First Why Second" {
		t.Errorf("the explanation is misplaced:\n%s", &out)
	}
}
