package content

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	pageReference = regexp.MustCompile(`(?i)\b(this|the|next|previous|last) (block|lesson|output)\b|\bthis takes\b|` +
		`\b(first|second) command\b|\b(shown|table|example) (above|below)\b`)
	continuation = regexp.MustCompile(`^[^.?]*\b(is now|are now|now takes|up again)\b`)
	labName      = regexp.MustCompile(`\b(m[1-9]|east|west|cloud)\b`)
	clusterSize  = regexp.MustCompile(`\b(single|two|three|four|five|six|seven|nine)[- ](voting )?members?\b`)
)

// missingPremise returns the first of the usual signs that a question relies on its lesson, or "". It cannot tell
// whether the premise is complete.
func missingPremise(q Question) string {
	prompt := strings.ToLower(visibleText(q.Prompt))
	if found := pageReference.FindString(prompt); found != "" {
		return fmt.Sprintf("%q refers to the lesson's page", found)
	}
	if found := continuation.FindStringSubmatch(prompt); found != nil {
		return fmt.Sprintf("%q continues from an earlier step", found[1])
	}
	names := labName.FindAllString(prompt, -1)
	if len(names) > 0 && !clusterSize.MatchString(prompt) {
		return fmt.Sprintf("it names %s, but does not say how many members the cluster has", names[0])
	}
	for _, choice := range q.Choices {
		for _, name := range labName.FindAllString(strings.ToLower(visibleText(choice.HTML)), -1) {
			if !slices.Contains(names, name) {
				return fmt.Sprintf("a choice names %s, which the question does not introduce", name)
			}
		}
	}
	return ""
}

// The review and the placement quiz show only a question's prompt and choices.
func TestCourseQuestionsMakeSenseAlone(t *testing.T) {
	for _, l := range builtInLessons(t) {
		for _, q := range slices.Concat(l.Questions, RetiredQuestions(l)) {
			if problem := missingPremise(q); problem != "" {
				t.Errorf("%s:%d: the question must make sense without its lesson: %s", l.File, q.Line, problem)
			}
		}
	}
}

func TestMissingPremisesAreFound(t *testing.T) {
	for prompt, want := range map[string]string{
		"This block kills the leader. What happens?":                     "refers to the lesson's page",
		"The election timeout is now 4.5 seconds. What happens?":         "continues from an earlier step",
		"West has one voting member and one learner. What happens?":      "how many members",
		"One of three members is cut off. What happens?":                 "a choice names m3",
		"One of three members, m3, is cut off. What does it return now?": "",
	} {
		got := missingPremise(Question{Prompt: prompt, Choices: []Choice{{HTML: "m3 waits"}}})
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s\ngot %q, want %q", prompt, got, want)
		}
	}
}
