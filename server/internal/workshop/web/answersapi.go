package web

import (
	"net/http"
	"slices"
	"strings"

	"quorumlab/content"
	"quorumlab/server/internal/workshop"
)

// saveAnswer stores a learner's first answer to a question. The server marks a written question itself. It cannot
// mark a puzzle, which only the browser can generate, so it takes the browser's word for that.
func (c *call) saveAnswer() error {
	e, err := c.edition()
	if err != nil {
		return err
	}
	var request struct {
		Question string
		Choice   *int
		Right    *bool
	}
	if err := c.readJSON(&request); err != nil {
		return err
	}
	lesson, isLesson := strings.CutPrefix(e.ID, workshop.LessonPrefix)
	i := slices.IndexFunc(c.questionsOf(lesson), func(q content.Question) bool { return q.Key == request.Question })
	if !isLesson || i < 0 {
		return workshop.Invalid("this item has no such question")
	}
	q := c.questionsOf(lesson)[i]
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
	if err := c.Store.Work.SaveAnswer(c.ctx(), c.who.Learner.EntryID(), answer); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, map[string]bool{"saved": true})
}

func (s *Server) questionsOf(lesson string) []content.Question {
	if s.Questions == nil {
		return nil
	}
	return s.Questions(lesson)
}
