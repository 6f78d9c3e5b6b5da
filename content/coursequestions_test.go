package content

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

var (
	htmlTag = regexp.MustCompile(`<[^>]*>`)
	yesOrNo = regexp.MustCompile(`(?i)^(yes|no)($|[,.:;])`)
)

func visibleText(c Choice) string { return html.UnescapeString(htmlTag.ReplaceAllString(c.HTML, "")) }

// TestCourseQuestionsCannotBeGuessed checks the built-in lessons for the cues that let a learner pass without knowing.
func TestCourseQuestionsCannotBeGuessed(t *testing.T) {
	lessons, err := Load(Embedded())
	if err != nil {
		t.Fatal(err)
	}
	written, longest, verdicts := 0, 0, map[string]int{}
	for _, l := range lessons {
		if len(l.Questions) < 2 {
			t.Errorf("%s: expected at least two marked questions, not %d", l.File, len(l.Questions))
		}
		for _, q := range l.Questions {
			if q.Puzzle != "" {
				continue
			}
			if slices.ContainsFunc(q.Choices, func(c Choice) bool { return c.Why == "" }) {
				t.Errorf("%s:%d: every choice needs a `- Why:`", l.File, q.Line)
			}
			right := visibleText(q.Choices[slices.IndexFunc(q.Choices, func(c Choice) bool { return c.Right })])
			rival := func(c Choice) bool {
				return !c.Right && utf8.RuneCountInString(visibleText(c)) >= utf8.RuneCountInString(right)
			}
			written++
			if !slices.ContainsFunc(q.Choices, rival) {
				longest++
			}
			if verdict := yesOrNo.FindStringSubmatch(right); verdict != nil {
				verdicts[strings.ToLower(verdict[1])]++
			}
		}
	}
	yes, no := verdicts["yes"], verdicts["no"]
	t.Logf("%d written questions; the right choice is the longest in %d, yes in %d and no in %d", written, longest, yes, no)
	if longest*100 > written*45 {
		t.Errorf("the right choice is the longest in %d of %d questions; expected at most 45%%", longest, written)
	}
	// The slack lets an author add a question while there are only a few of this kind.
	if max(yes, no) > 2*min(yes, no)+2 {
		t.Errorf("the right answer is yes in %d questions and no in %d; expected about as many of each", yes, no)
	}
}
