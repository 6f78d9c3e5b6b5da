package web

import (
	"encoding/json"
	"net/http"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/workshop"
)

// getStatus responds with everything that a learner's pages show about the workshop.
func (c *call) getStatus() error {
	w, err := c.learnerWorkshop()
	if err != nil {
		return err
	}
	l := c.who.Learner
	items, err := c.progress(w, l, true)
	if err != nil {
		return err
	}
	states := map[string]string{}
	for _, it := range items {
		if it.Kind != workshop.LessonItem {
			states[it.Key] = it.result.State()
		}
	}
	status := map[string]any{
		"workshop": w.Title, "name": l.Name, "exercises": states, "items": items, "hints": w.Hints,
		"solutions": w.Solutions, "hintCost": w.HintCost, "solutionCost": w.SolutionCost, "partialCredit": w.PartialCredit,
	}
	if w.HasExam() {
		if status["exam"], err = c.examStatus(w, l); err != nil {
			return err
		}
	}
	body, err := json.Marshal(status)
	if err != nil {
		return err
	}
	return c.compressed(http.StatusOK, echo.MIMEApplicationJSON, body)
}
