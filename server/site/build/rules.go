package build

import (
	"html"
	"regexp"
	"strings"

	"quorumlab/grader"
)

const rulesStart = `<div class="callout task-rules"><p class="callout-title">Also checked when you finish</p><ul>`

var ruleCode = regexp.MustCompile("`([^`]*)`")

// withRules appends the default rules to the HTML of a task, so that learners can read them before a run starts.
func withRules(task string, spec *grader.Spec) string {
	rules := spec.Rules()
	if len(rules) == 0 {
		return task
	}
	for i, rule := range rules {
		rules[i] = "<li>" + ruleCode.ReplaceAllString(html.EscapeString(rule), "<code>$1</code>") + "</li>"
	}
	return task + rulesStart + strings.Join(rules, "") + "</ul></div>"
}

// withoutRules undoes withRules. In the search index, the rules would match every exercise.
func withoutRules(task string) string {
	task, _, _ = strings.Cut(task, rulesStart)
	return task
}
