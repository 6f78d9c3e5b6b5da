package content

import (
	"sync"

	"github.com/yuin/goldmark/text"

	builtin "quorumlab/content"
)

// RetiredQuestions returns the questions that a release had in a built-in lesson, and that the lesson no longer asks.
// Stored answers still refer to them, so the review and a workshop's results must be able to show them.
func RetiredQuestions(l *Lesson) []Question {
	if l.Own {
		return nil
	}
	return retiredByLesson()[l.ID]
}

// retiredByLesson reads the file, in which each heading is the ID of a lesson. It panics if the file has errors,
// which the tests of this package rule out.
var retiredByLesson = sync.OnceValue(func() map[string][]Question {
	run := &rendering{file: "retired-questions.md", source: fillVersions(builtin.RetiredQuestions)}
	run.collectQuestions(run.markdown(true).Parser().Parse(text.NewReader(run.source)))
	if len(run.problems) > 0 {
		panic(run.problems)
	}
	byLesson := map[string][]Question{}
	for _, q := range run.page.Questions {
		lesson := q.Anchor
		q.Anchor = "" // the review links to the top of the lesson
		byLesson[lesson] = append(byLesson[lesson], q)
	}
	return byLesson
})
