package build

import (
	"html"
	"regexp"
	"strings"

	"quorumlab/grader"
)

const rulesStart = `<details class="callout task-rules">` +
	`<summary class="callout-title">Also checked when you finish</summary><ul>`

var ruleCode = regexp.MustCompile("`([^`]*)`")

// withRules appends the default rules to the HTML of a task, folded, so that learners can read them before a run.
func withRules(task string, spec *grader.Spec) string {
	rules := spec.Rules()
	if len(rules) == 0 {
		return task
	}
	for i, rule := range rules {
		rules[i] = "<li>" + ruleCode.ReplaceAllString(html.EscapeString(rule), "<code>$1</code>") + "</li>"
	}
	return task + rulesStart + strings.Join(rules, "") + "</ul></details>"
}

// withoutRules undoes withRules. In the search index, the rules would match every exercise.
func withoutRules(task string) string {
	task, _, _ = strings.Cut(task, rulesStart)
	return task
}
