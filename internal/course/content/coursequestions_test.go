package content

import (
	"html"
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode/utf8"
)

var (
	htmlTag   = regexp.MustCompile(`<[^>]*>`)
	yesOrNo   = regexp.MustCompile(`(?i)^(yes|no)($|[,.:;])`)
	clauseEnd = regexp.MustCompile(`[,.:;] | because `)

	loadBuiltIn = sync.OnceValues(func() ([]*Lesson, error) { return Load(Embedded()) })
)

// builtInLessons renders the course once for all tests, which must not change the result.
func builtInLessons(t *testing.T) []*Lesson {
	t.Helper()
	lessons, err := loadBuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	return lessons
}

func visibleText(markup string) string {
	return strings.Join(strings.Fields(html.UnescapeString(htmlTag.ReplaceAllString(markup, ""))), " ")
}

// writtenQuestions leaves out the puzzles.
func writtenQuestions(l *Lesson) []Question {
	return slices.DeleteFunc(slices.Clone(l.Questions), func(q Question) bool { return q.Puzzle != "" })
}

func TestCourseQuestionsAreExplainedAndBalanced(t *testing.T) {
	verdicts := map[string]int{}
	for _, l := range builtInLessons(t) {
		if len(l.Questions) < 2 {
			t.Errorf("%s: expected at least two marked questions, not %d", l.File, len(l.Questions))
		}
		for _, q := range writtenQuestions(l) {
			for _, choice := range q.Choices {
				if choice.Why == "" {
					t.Errorf("%s:%d: every choice needs a `- Why:`", l.File, q.Line)
				}
				if verdict := yesOrNo.FindStringSubmatch(visibleText(choice.HTML)); verdict != nil && choice.Right {
					verdicts[strings.ToLower(verdict[1])]++
				}
			}
		}
	}
	// The slack lets an author add a question while there are only a few of this kind.
	if yes, no := verdicts["yes"], verdicts["no"]; max(yes, no) > 2*min(yes, no)+2 {
		t.Errorf("the right answer is yes in %d questions and no in %d; expected about as many of each", yes, no)
	}
}

// A cue picks a choice without any knowledge of etcd. It returns -1 if it does not single one out.
type cue func(choices []string) int

// only returns the index of the one choice that matches, or -1.
func only(choices []string, matches func(string) bool) int {
	i := slices.IndexFunc(choices, matches)
	if i < 0 || slices.ContainsFunc(choices[i+1:], matches) {
		return -1
	}
	return i
}

func byLength(a, b string) int { return utf8.RuneCountInString(a) - utf8.RuneCountInString(b) }

func shortest(choices []string) int {
	least := slices.MinFunc(choices, byLength)
	return only(choices, func(c string) bool { return byLength(c, least) == 0 })
}

func longest(choices []string) int {
	most := slices.MaxFunc(choices, byLength)
	return only(choices, func(c string) bool { return byLength(c, most) == 0 })
}

// oddOneOut picks the only choice whose first clause no other has, such as "Yes, …" between two that start "No, …".
func oddOneOut(choices []string) int {
	verdictOf := func(choice string) string { return clauseEnd.Split(strings.ToLower(choice), 2)[0] }
	counts := map[string]int{}
	for _, choice := range choices {
		counts[verdictOf(choice)]++
	}
	return only(choices, func(c string) bool { return counts[verdictOf(c)] == 1 })
}

// maxDeviations is how many standard deviations a cue's score may differ from that of random guesses, in either
// direction: a choice that is rarely right helps a guesser too.
const maxDeviations = 2

func TestCourseQuestionsCannotBeGuessed(t *testing.T) {
	var questions, predictions []Question
	for _, l := range builtInLessons(t) {
		for _, q := range writtenQuestions(l) {
			if questionKey.MatchString(q.Key) {
				questions = append(questions, q)
			} else {
				predictions = append(predictions, q)
			}
		}
	}
	for name, pick := range map[string]cue{"shortest": shortest, "longest": longest, "odd one out": oddOneOut} {
		t.Run(name+" in questions", func(t *testing.T) { checkCue(t, pick, questions) })
		t.Run(name+" in predictions", func(t *testing.T) { checkCue(t, pick, predictions) })
	}
	// A lesson does not shuffle the choices of a prediction.
	last := func(choices []string) int { return len(choices) - 1 }
	t.Run("last in predictions", func(t *testing.T) { checkCue(t, last, predictions) })
}

func checkCue(t *testing.T, pick cue, questions []Question) {
	var asked, right int
	var expected, variance float64
	for _, q := range questions {
		var choices []string
		for _, choice := range q.Choices {
			choices = append(choices, visibleText(choice.HTML))
		}
		picked := pick(choices)
		if picked < 0 {
			continue
		}
		asked++
		if q.Choices[picked].Right {
			right++
		}
		chance := 1 / float64(len(choices))
		expected += chance
		variance += chance * (1 - chance)
	}
	report := t.Logf
	if math.Abs(float64(right)-expected) > maxDeviations*math.Sqrt(variance) {
		report = t.Errorf
	}
	report("this choice is right in %d of %d, and a random guess in %.0f", right, asked, expected)
}
