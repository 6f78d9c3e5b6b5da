package build

import (
	"strings"
	"testing"

	"quorumlab/grader"
)

func TestTaskRules(t *testing.T) {
	const task = "<p>Do it.</p>"
	if got := withRules(task, &grader.Spec{}); got != task {
		t.Errorf("an exercise without a version has rules: %s", got)
	}
	got := withRules(task, &grader.Spec{Version: grader.Version, Allow: grader.Allow{Change: []string{"/<b>/*"}}})
	if strings.Count(got, "<li>") != 4 || !strings.Contains(got, "<code>/&lt;b&gt;/*</code>") {
		t.Errorf("want four rules and an escaped pattern, got %s", got)
	}
	if indexed := withoutRules(got); indexed != task {
		t.Errorf("the search index gets %s", indexed)
	}
}
