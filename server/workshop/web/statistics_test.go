package web_test

import (
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
)

func TestStatisticsCountLearnersAtRealSteps(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA+"&task="+ExerciseB)
	for name, steps := range map[string]int{"Ana": 1, "Ben": 2, "Cleo": 2, "Dev": 9} {
		news := With(With(NewsOf(0, "a"), "passed", steps), "run", strings.ToLower(name)+RunID)
		c.NewClient().Join(name).Do(200, "POST /api/v1/class/work/"+ExerciseA, JSONText(news))
	}
	page := c.Page("/statistics")
	text := strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(page, " ")), " ")
	ExpectText(t, text, "0 of 4 passed. 1 at step 2.", "1. One 0 2. Two 1 All steps done, but not passed 3 Passed 0",
		"Not started by anyone: &lt;b&gt;Put")
	ExpectText(t, page, `viewBox="0 0 4 1"`, `d="M0 0h3v1H0z"`)
	ExpectNoText(t, page, "step 3", "style=")
}
