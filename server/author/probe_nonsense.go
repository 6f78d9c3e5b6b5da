package author

import (
	"fmt"
	"regexp"
	"strings"

	"quorumlab/grader"
)

// stumbles are words that no verdict says.
var stumbles = regexp.MustCompile(`\b(is was|is is|not not|are did|no member is (was|did)|True|False|None)\b|%!`)

// quoted is what the learner has written.
var quoted = regexp.MustCompile(`"[^"]*"`)

// nonsense finds what cannot be right in a verdict, whatever was done: a sentence that
// is said twice, one that another denies, or points that do not add up.
func nonsense(v *grader.Verdict) string {
	sum := 0
	told := map[string]string{}
	for _, broken := range v.Violations {
		told[broken.Text] = "a violation"
	}
	for i := range v.Steps {
		s := &v.Steps[i]
		sum += s.Points
		if s.Points > s.Of || s.State == grader.Passed && !v.Revealed && s.Points != s.Of {
			return fmt.Sprintf("step %s has %d of %d points and is %s", s.ID, s.Points, s.Of, s.State)
		}
		if before := told[s.Seen]; before != "" {
			return fmt.Sprintf("step %s repeats the message of %s: %s", s.ID, before, s.Seen)
		}
		if word := stumbles.FindString(quoted.ReplaceAllString(s.Seen, "")); word != "" {
			return fmt.Sprintf("step %s has the malformed text %q: %s", s.ID, word, s.Seen)
		}
		if problem := contradiction(s.Seen); problem != "" {
			return fmt.Sprintf("step %s contains %s: %s", s.ID, problem, s.Seen)
		}
	}
	if sum < v.Points {
		return fmt.Sprintf("the total is %d points, but the steps add up to %d", v.Points, sum)
	}
	return ""
}

// contradiction looks at the sentences of what was seen, which semicolons divide.
func contradiction(seen string) string {
	said := map[string]bool{}
	for _, sentence := range strings.Split(seen, "; ") {
		if said[sentence] {
			return "a repeated sentence"
		}
		said[sentence] = true
	}
	for sentence := range said {
		if said["not "+sentence] {
			return "a contradiction"
		}
	}
	return ""
}
