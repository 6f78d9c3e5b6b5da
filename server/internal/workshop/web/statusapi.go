package web

import (
	"cmp"
	"encoding/json"
	"net/http"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/workshop"
)

// defaultExamMinutes applies if neither the workshop nor the course sets a duration.
const defaultExamMinutes = 60

func (s *Server) examMinutes(w *workshop.Workshop) int {
	return cmp.Or(w.ExamMinutes, s.ExamMinutes, defaultExamMinutes)
}

// getStatus responds with everything that a learner's pages show about the workshop.
func (c *call) getStatus() error {
	w, err := c.learnerWorkshop()
	if err != nil {
		return err
	}
	l := c.who.Learner
	items, err := c.progress(w, l)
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
	if w.Item(workshop.ExamUnit).Kind != "" {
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

// examStatus uses durations instead of times, because a browser's clock can be wrong.
func (c *call) examStatus(w *workshop.Workshop, l *workshop.Learner) (map[string]any, error) {
	attempts, err := c.Store.ExamAttempts(c.ctx(), l)
	if err != nil {
		return nil, err
	}
	now := c.Store.Now()
	status := map[string]any{"minutes": c.examMinutes(w) + l.ExtraMinutes}
	if w.ExamAttempts > 0 && !l.Trial {
		status["attemptsLeft"] = max(0, w.AttemptLimit(l)-len(attempts))
	}
	if blocked := w.ExamBlocked(now, l, attempts); blocked != nil {
		status["blocked"] = sentence(blocked)
	}
	if a := attempts.Last(); a.ID != "" {
		opened, err := c.Store.StartedInAttempt(c.ctx(), l, a.ID)
		if err != nil {
			return nil, err
		}
		status["attempt"] = map[string]any{
			"id": a.ID, "elapsedMs": now.Sub(a.Began).Milliseconds(), "leftMs": w.AttemptEnd(l, a).Sub(now).Milliseconds(),
			"opened": append([]string{}, opened...),
		}
	}
	return status, nil
}

// startOrFinishExam starts an attempt, or ends the one that the request names.
func (c *call) startOrFinishExam() error {
	var request struct{ Finish string }
	if err := c.readJSON(&request); err != nil {
		return err
	}
	w, err := c.learnerWorkshop()
	switch {
	case err != nil:
	case request.Finish != "":
		err = c.Store.FinishExam(c.ctx(), c.who.Learner, request.Finish)
	case w.Item(workshop.ExamUnit).Kind == "":
		err = errNotAssigned
	default:
		err = c.Store.StartExam(c.ctx(), w, c.who.Learner, c.examMinutes(w))
	}
	if err != nil {
		return err
	}
	return c.getStatus()
}
