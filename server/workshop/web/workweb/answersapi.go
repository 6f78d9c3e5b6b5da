// Package workweb has the API through which a learner's browser gets exercises and labs, starts an exam, and uploads
// work.
package workweb

import (
	"net/http"
	"slices"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// SaveAnswer stores a learner's first answer to a question. The server marks a written question itself. It cannot
// mark a puzzle, which only the browser can generate, so it takes the browser's word for that.
func SaveAnswer(c *handler.Call) error {
	e, err := edition(c)
	if err != nil {
		return err
	}
	var request struct {
		Question string
		Choice   *int
		Right    *bool
	}
	if err := c.ReadJSON(&request); err != nil {
		return err
	}
	lesson, isLesson := strings.CutPrefix(e.ID, workshop.LessonPrefix)
	i := slices.IndexFunc(catalog.QuestionsOf(c.Server, lesson), func(q content.Question) bool { return q.Key == request.Question })
	if !isLesson || i < 0 {
		return workshop.Invalid("this item has no such question")
	}
	q := catalog.QuestionsOf(c.Server, lesson)[i]
	answer := workshop.Answer{Lesson: lesson, Question: q.Key, Choice: workshop.NoChoice}
	switch {
	case q.Puzzle != "" && request.Right == nil:
		return workshop.Invalid(`the answer to a puzzle needs "right": true or false`)
	case q.Puzzle != "":
		answer.Right = *request.Right
	case request.Choice == nil || *request.Choice < 0 || *request.Choice >= len(q.Choices):
		return workshop.Invalid(`expected a "choice" from 0 to %d`, len(q.Choices)-1)
	default:
		answer.Choice, answer.Right = *request.Choice, q.Choices[*request.Choice].Right
	}
	if err := c.Store.Work.SaveAnswer(c.Ctx(), c.Who.Learner.EntryID(), answer); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, map[string]bool{"saved": true})
}
