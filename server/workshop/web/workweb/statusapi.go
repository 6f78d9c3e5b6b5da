package workweb

import (
	"encoding/json"
	"net/http"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// GetStatus responds with everything that a learner's pages show about the workshop.
func GetStatus(c *handler.Call) error {
	w, err := c.LearnerWorkshop()
	if err != nil {
		return err
	}
	l := c.Who.Learner
	items, err := catalog.Progress(c, w, l, true)
	if err != nil {
		return err
	}
	states := map[string]string{}
	for _, it := range items {
		if it.Kind != workshop.LessonItem {
			states[it.Key] = it.Result.State()
		}
	}
	status := map[string]any{
		"workshop": w.Title, "name": l.Name, "exercises": states, "items": items, "hints": w.Hints,
		"solutions": w.Solutions, "hintCost": w.HintCost, "solutionCost": w.SolutionCost, "partialCredit": w.PartialCredit,
	}
	if w.HasExamTasks() {
		if status["exam"], err = examStatus(c, w, l); err != nil {
			return err
		}
	}
	body, err := json.Marshal(status)
	if err != nil {
		return err
	}
	return c.Compressed(http.StatusOK, echo.MIMEApplicationJSON, body)
}
